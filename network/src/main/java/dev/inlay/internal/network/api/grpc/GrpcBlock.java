package dev.inlay.internal.network.api.grpc;

import dev.inlay.protocol.internal.api.DaprMetadataProtos.GetMetadataResponse;

/** The gRPC methods of one building block. */
interface GrpcBlock {

    /**
     * Adds the methods. They exist even if no component is configured, and return an error then.
     *
     * @param handlers creates their handlers
     */
    void addTo(DaprServiceBuilder methods, UnaryHandlers handlers);

    /** Sets the building block's fields in the response of {@code GetMetadata}. */
    default void addMetadata(GetMetadataResponse.Builder response) {}
}
