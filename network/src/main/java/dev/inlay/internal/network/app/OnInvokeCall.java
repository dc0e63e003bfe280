package dev.inlay.internal.network.app;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.app.GrpcHttpMapping;
import dev.inlay.internal.message.GrpcNames;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.api.AppCallbackGrpc;
import dev.inlay.protocol.internal.api.CommonProtos;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * One {@code OnInvoke} call: the whole request in one message, the whole response in another. Every status becomes a
 * response.
 */
final class OnInvokeCall extends ClientCall.Listener<CommonProtos.InvokeResponse> {

    private static final Status NO_MESSAGE =
            Status.INTERNAL.withDescription("the application responded without a message");

    private final JsonCodec json;
    private final MonoSink<InvokeResponse> sink;
    private Metadata headers = new Metadata();
    private CommonProtos.@Nullable InvokeResponse received;

    private OnInvokeCall(JsonCodec json, MonoSink<InvokeResponse> sink) {
        this.json = json;
        this.sink = sink;
    }

    static Mono<InvokeResponse> of(
            Channel channel, CommonProtos.InvokeRequest message, Metadata metadata, JsonCodec json) {
        return Mono.create(sink -> {
            ClientCall<CommonProtos.InvokeRequest, CommonProtos.InvokeResponse> call =
                    channel.newCall(AppCallbackGrpc.getOnInvokeMethod(), CallOptions.DEFAULT);
            sink.onCancel(() -> call.cancel("the caller cancelled the call", null));
            call.start(new OnInvokeCall(json, sink), metadata);
            call.request(2);
            call.sendMessage(message);
            call.halfClose();
        });
    }

    @Override
    public void onHeaders(Metadata responseHeaders) {
        headers = responseHeaders;
    }

    @Override
    public void onMessage(CommonProtos.InvokeResponse message) {
        received = message;
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        CommonProtos.InvokeResponse message = received;
        if (status.isOk() && message != null) {
            sink.success(toResponse(message));
        } else {
            GrpcOutcome failure = GrpcStatuses.outcome(status.isOk() ? NO_MESSAGE : status, trailers);
            sink.success(GrpcHttpMapping.toHttpResponse(failure, MessageHeaders.empty(), MessageBody.empty(), json));
        }
    }

    private InvokeResponse toResponse(CommonProtos.InvokeResponse message) {
        MessageHeaders.Builder fields = MessageHeaders.builder();
        for (String name : headers.keys()) {
            if (GrpcNames.toHttp(name) != null && !AppMetadata.isCallSpecific(name)) {
                Iterable<String> values = headers.getAll(AppMetadata.key(name));
                if (values != null) {
                    values.forEach(value -> fields.add(name, value));
                }
            }
        }
        if (!message.getContentType().isEmpty()) {
            fields.set("content-type", message.getContentType());
        }
        MessageBody body = MessageBody.of(message.getData().getValue().toByteArray())
                .withType(message.getData().getTypeUrl());
        return GrpcHttpMapping.toHttpResponse(GrpcOutcome.OK, fields.build(), body, json);
    }
}
