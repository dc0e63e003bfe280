package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.rpc.Status;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.app.InvokeMessages;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.network.http.ResponseBodies;
import dev.inlay.internal.telemetry.TraceHeaders;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.api.CommonProtos;
import dev.inlay.protocol.internal.api.CommonProtos.HTTPExtension;
import dev.inlay.protocol.internal.api.CommonProtos.InvokeResponse;
import dev.inlay.protocol.internal.api.DaprInvokeProtos.InvokeServiceRequest;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.util.Arrays;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/**
 * The method {@code InvokeService}. The caller's metadata is sent to the application as headers. The application's
 * headers are returned as metadata, even with an error.
 */
final class InvokeMethod implements ServerCallHandler<InvokeServiceRequest, InvokeResponse> {

    /** The maximum size of a response, which is buffered. gRPC clients accept far less. */
    private static final int MAX_RESPONSE = 1 << 30;

    private final ApiBackend backend;
    private final UnaryHandlers handlers;

    InvokeMethod(ApiBackend backend, UnaryHandlers handlers) {
        this.backend = backend;
        this.handlers = handlers;
    }

    @Override
    public ServerCall.Listener<InvokeServiceRequest> startCall(
            ServerCall<InvokeServiceRequest, InvokeResponse> call, Metadata headers) {
        ResponseHeadersCall<InvokeServiceRequest, InvokeResponse> responseCall = new ResponseHeadersCall<>(call);
        MessageHeaders fields = TraceHeaders.withTraceParent(InvokeHeaders.toHeaders(headers, call.getAuthority()));
        return handlers.of((InvokeServiceRequest request) -> invoke(request, fields, responseCall))
                .startCall(responseCall, headers);
    }

    private Mono<InvokeResponse> invoke(
            InvokeServiceRequest request, MessageHeaders fields, ResponseHeadersCall<?, ?> responseCall) {
        String appId = request.getId();
        if (appId.isEmpty()) {
            throw InlayException.of(InvokeError.FAILED, appId, "app id is empty");
        }
        return backend.client(InvokeClient.class)
                .exchange(request(request, fields))
                .onErrorMap(InlayException.class, error -> failed(appId, error))
                .flatMap(response -> buffered(response.body()).map(body -> {
                    responseCall.setHeaders(InvokeHeaders.toMetadata(response));
                    return toResponse(response, body);
                }));
    }

    private static Mono<byte[]> buffered(MessageBody body) {
        return body.isReplayable() ? body.toBytes(MAX_RESPONSE) : ResponseBodies.read(body.stream(), MAX_RESPONSE);
    }

    private static InvokeRequest request(InvokeServiceRequest request, MessageHeaders fields) {
        CommonProtos.InvokeRequest message = request.getMessage();
        MessageHeaders.Builder headers = fields.toBuilder();
        if (!message.getContentType().isEmpty()) {
            headers.set("content-type", message.getContentType());
        }
        return new InvokeRequest(
                        request.getId(),
                        verb(message.getHttpExtension().getVerb()),
                        "",
                        message.getHttpExtension().getQuerystring(),
                        headers.build(),
                        MessageBody.of(message.getData().getValue().toByteArray())
                                .withType(message.getData().getTypeUrl()))
                .withPlainMethod(withoutEmptySegments(message.getMethod()));
    }

    private static String withoutEmptySegments(String method) {
        return Arrays.stream(method.split("/", -1))
                .filter(segment -> !segment.isEmpty())
                .collect(Collectors.joining("/", method.startsWith("/") ? "/" : "", ""));
    }

    /** Calls of gRPC applications have no verb. */
    private static String verb(HTTPExtension.Verb verb) {
        return verb == HTTPExtension.Verb.NONE || verb == HTTPExtension.Verb.UNRECOGNIZED ? "POST" : verb.name();
    }

    private static InvokeResponse toResponse(dev.inlay.message.InvokeResponse response, byte[] body) {
        GrpcOutcome outcome = response.grpc();
        if (outcome != null && !outcome.isOk()) {
            throw toException(outcome);
        } else if (outcome == null && !response.isSuccess()) {
            throw HttpStatusMapping.toException(response.status(), body);
        }
        String contentType = response.headers().first("content-type");
        return InvokeResponse.newBuilder()
                .setContentType(contentType == null ? "" : contentType)
                .setData(InvokeMessages.data(response.body(), body))
                .build();
    }

    private static StatusRuntimeException toException(GrpcOutcome outcome) {
        Status.Builder status = Status.newBuilder().setCode(outcome.code()).setMessage(outcome.message());
        outcome.details()
                .forEach(detail -> status.addDetails(
                        Any.newBuilder().setTypeUrl(detail.type()).setValue(ByteString.copyFrom(detail.value()))));
        return StatusProto.toStatusRuntimeException(status.build());
    }

    /** All failures have the same status, except for permissions and deadlines. */
    private static InlayException failed(String appId, InlayException error) {
        boolean isUnchanged = error.code() == InvokeError.FAILED
                || error.grpcStatus() == ErrorCode.GrpcStatus.PERMISSION_DENIED
                || error.grpcStatus() == ErrorCode.GrpcStatus.DEADLINE_EXCEEDED;
        return isUnchanged
                ? error
                : new InlayException(InvokeError.FAILED, InvokeError.FAILED.text(appId, error.wireMessage()), error);
    }
}
