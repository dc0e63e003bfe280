package dev.inlay.internal.network.api.grpc;

import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.network.invoke.HttpEndpoints;
import dev.inlay.protocol.internal.api.DaprGrpc;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.GetMetadataResponse;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.MetadataHTTPEndpoint;

/** The method for service invocation. */
record InvokeMethods(ApiBackend backend) implements GrpcBlock {

    @Override
    public void addTo(DaprServiceBuilder methods, UnaryHandlers handlers) {
        methods.add(
                new ApiGroup("invoke", "v1.0"), DaprGrpc.getInvokeServiceMethod(), new InvokeMethod(backend, handlers));
    }

    @Override
    public void addMetadata(GetMetadataResponse.Builder response) {
        backend.client(HttpEndpoints.class)
                .names()
                .forEach(name -> response.addHttpEndpoints(
                        MetadataHTTPEndpoint.newBuilder().setName(name)));
    }
}
