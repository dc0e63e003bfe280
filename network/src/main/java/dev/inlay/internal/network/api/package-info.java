/** What the HTTP and the gRPC API share. */
@NullMarked
package dev.inlay.internal.network.api;

import org.jspecify.annotations.NullMarked;
