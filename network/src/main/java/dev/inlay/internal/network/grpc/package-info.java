/**
 * gRPC clients in Reactor's terms.
 */
@NullMarked
package dev.inlay.internal.network.grpc;

import org.jspecify.annotations.NullMarked;
