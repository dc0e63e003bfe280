/** The gRPC API: the service {@code Dapr}, and a proxy to the gRPC services of all applications. */
@NullMarked
package dev.inlay.internal.network.api.grpc;

import org.jspecify.annotations.NullMarked;
