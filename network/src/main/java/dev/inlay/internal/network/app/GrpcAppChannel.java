package dev.inlay.internal.network.app;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.InvokeMessages;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.protocol.internal.api.CommonProtos;
import io.grpc.Channel;
import reactor.core.publisher.Mono;

/**
 * Calls an application that speaks gRPC by {@code OnInvoke} of Dapr's {@code AppCallback} service. The method is the
 * decoded path. As in Dapr, errors and connection failures are responses, too.
 */
final class GrpcAppChannel implements AppChannel {

    private final Channel application;
    private final int maxBodySize;
    private final JsonCodec json;

    /** @param maxBodySize the largest request body, in bytes; it is sent in one message */
    GrpcAppChannel(Channel application, int maxBodySize, JsonCodec json) {
        this.application = application;
        this.maxBodySize = maxBodySize;
        this.json = json;
    }

    @Override
    public Mono<InvokeResponse> invoke(InvokeRequest request) {
        return Mono.defer(() -> {
            String method = request.grpcMethod();
            return request.body().toBytes(maxBodySize).flatMap(body -> {
                CommonProtos.InvokeRequest message = InvokeMessages.of(request)
                        .setMethod(method)
                        .setData(InvokeMessages.data(request.body(), body))
                        .build();
                return OnInvokeCall.of(application, message, AppMetadata.of(request), json);
            });
        });
    }
}
