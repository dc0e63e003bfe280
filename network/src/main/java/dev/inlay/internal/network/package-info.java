/** Everything that needs gRPC, Netty or Prometheus. The engines reach it only through {@code Network}. */
@NullMarked
package dev.inlay.internal.network;

import org.jspecify.annotations.NullMarked;
