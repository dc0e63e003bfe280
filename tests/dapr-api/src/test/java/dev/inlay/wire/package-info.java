/** Tests of the HTTP API over network connections. */
@NullMarked
package dev.inlay.wire;

import org.jspecify.annotations.NullMarked;
