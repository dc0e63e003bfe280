package dev.inlay.internal.peer;

import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.app.GrpcHttpMapping;
import dev.inlay.internal.app.InvokeMessages;
import dev.inlay.internal.message.GrpcNames;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.peer.InternalInvokeResponse;
import dev.inlay.protocol.internal.peer.ListStringValue;
import dev.inlay.protocol.internal.peer.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts responses to and from the messages of the internal protocol. */
public final class ResponseEnvelope {

    private static final int FIRST_HTTP = 100;
    private static final int LAST_HTTP = 599;
    private static final int SERVER_ERROR = 500;

    private ResponseEnvelope() {}

    /** The message without the body. */
    public static InternalInvokeResponse withoutData(InvokeResponse response) {
        return envelope(response, null);
    }

    /** The message with the whole body, for unary calls. */
    public static InternalInvokeResponse withData(InvokeResponse response, byte[] body) {
        return envelope(response, body);
    }

    private static InternalInvokeResponse envelope(InvokeResponse response, byte @Nullable [] body) {
        GrpcOutcome grpc = response.grpc();
        InternalInvokeResponse.Builder envelope = InternalInvokeResponse.newBuilder()
                .setStatus(grpc == null ? Status.newBuilder().setCode(response.status()) : status(grpc));
        PeerHeaders.toWire(response.headers(), (name, values) -> envelope.putHeaders(canonical(name), values));
        long length = response.body().length();
        if (length >= 0) {
            envelope.putHeaders(
                    PeerHeaders.SENT_CONTENT_LENGTH,
                    ListStringValue.newBuilder()
                            .addValues(Long.toString(length))
                            .build());
        }
        dev.inlay.protocol.internal.api.CommonProtos.InvokeResponse.Builder message =
                dev.inlay.protocol.internal.api.CommonProtos.InvokeResponse.newBuilder();
        String contentType = response.headers().first(PeerHeaders.CONTENT_TYPE);
        if (contentType != null) {
            message.setContentType(contentType);
        }
        if (body != null || !response.body().type().isEmpty()) {
            message.setData(InvokeMessages.data(response.body(), body == null ? new byte[0] : body));
        }
        return envelope.setMessage(message).build();
    }

    private static Status.Builder status(GrpcOutcome grpc) {
        Status.Builder status = Status.newBuilder().setCode(grpc.code()).setMessage(grpc.message());
        grpc.details()
                .forEach(detail -> status.addDetailsBuilder()
                        .setTypeUrl(detail.type())
                        .setValue(UnsafeByteOperations.unsafeWrap(detail.value())));
        return status;
    }

    /**
     * Converts a name to Go's canonical format, as {@code Content-Type}, by which daprd recognizes standard HTTP
     * headers.
     */
    private static String canonical(String name) {
        StringBuilder result = new StringBuilder(name.length());
        boolean first = true;
        for (int i = 0; i < name.length(); i++) {
            char letter = name.charAt(i);
            result.append(first ? Character.toUpperCase(letter) : Character.toLowerCase(letter));
            first = letter == '-';
        }
        return result.toString();
    }

    /** Reads a received response. */
    public static InvokeResponse read(InternalInvokeResponse envelope, MessageBody untyped, JsonCodec json) {
        MessageBody body = untyped.withType(envelope.getMessage().getData().getTypeUrl());
        MessageHeaders.Builder headers =
                GrpcNames.toHttp(PeerHeaders.fromWire(envelope.getHeadersMap()).build()).toBuilder();
        String contentType = envelope.getMessage().getContentType();
        if (!contentType.isEmpty()) {
            headers.set(PeerHeaders.CONTENT_TYPE, contentType);
        }
        int code = envelope.getStatus().getCode();
        return isHttp(code)
                ? new InvokeResponse(code <= LAST_HTTP ? code : SERVER_ERROR, headers.build(), body)
                : GrpcHttpMapping.toHttpResponse(outcome(envelope.getStatus()), headers.build(), body, json);
    }

    private static GrpcOutcome outcome(Status status) {
        if (status.getCode() == GrpcOutcome.OK.code()) {
            return GrpcOutcome.OK;
        }
        List<GrpcOutcome.Detail> details = status.getDetailsList().stream()
                .map(detail -> new GrpcOutcome.Detail(
                        detail.getTypeUrl(), detail.getValue().toByteArray()))
                .toList();
        return new GrpcOutcome(status.getCode(), status.getMessage(), details);
    }

    /** Whether the response is a gRPC error. Its body then does not come from the application. */
    public static boolean isGrpcError(InternalInvokeResponse envelope) {
        int code = envelope.getStatus().getCode();
        return code != GrpcOutcome.OK.code() && !isHttp(code);
    }

    /** The protocol uses one field for both kinds of status codes: gRPC's are 0 to 16, HTTP's start at 100. */
    private static boolean isHttp(int code) {
        return code >= FIRST_HTTP;
    }
}
