/**
 * Tests of the HTTP API as text files: requests and their expected responses, which {@link dev.inlay.testkit.internal.wire.HttpWireKit} sends to
 * any runtime with Dapr's HTTP API.
 */
@NullMarked
package dev.inlay.testkit.internal.wire;

import org.jspecify.annotations.NullMarked;
