package dev.inlay.internal.peer;

import dev.inlay.internal.app.InvokeMessages;
import dev.inlay.internal.message.Verbs;
import dev.inlay.message.InvalidMethodException;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.message.MethodPath;
import dev.inlay.protocol.internal.api.CommonProtos.InvokeRequest.Builder;
import dev.inlay.protocol.internal.peer.APIVersion;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.ListStringValue;
import org.jspecify.annotations.Nullable;

/** Converts requests to and from the messages of the internal protocol. */
public final class RequestEnvelope {

    private RequestEnvelope() {}

    /** The message without the body. */
    public static InternalInvokeRequest withoutData(InvokeRequest request) {
        return envelope(request, null);
    }

    /** The message with the whole body, for unary calls. */
    public static InternalInvokeRequest withData(InvokeRequest request, byte[] body) {
        return envelope(request, body);
    }

    private static InternalInvokeRequest envelope(InvokeRequest request, byte @Nullable [] body) {
        InternalInvokeRequest.Builder envelope =
                InternalInvokeRequest.newBuilder().setVer(APIVersion.V1);
        PeerHeaders.toWire(request.headers(), envelope::putMetadata);
        long length = request.body().length();
        // Without a length the callee takes a streamed call for one with a body, and sends that in chunks.
        if (length > 0 || (length == 0 && body == null && !Verbs.isUsuallyEmpty(request.verb()))) {
            envelope.putMetadata(
                    PeerHeaders.SENT_CONTENT_LENGTH,
                    ListStringValue.newBuilder()
                            .addValues(Long.toString(length))
                            .build());
        }
        String method = peerMethod(request);
        if (request.plainMethod() == null && !isRecoverable(request.method(), method)) {
            envelope.putMetadata(
                    PeerHeaders.ENCODED_METHOD,
                    ListStringValue.newBuilder().addValues(request.method()).build());
        }
        Builder message = InvokeMessages.of(request).setMethod(method);
        if (body != null || !request.body().type().isEmpty()) {
            message.setData(InvokeMessages.data(request.body(), body == null ? new byte[0] : body));
        }
        return envelope.setMessage(message).build();
    }

    private static String peerMethod(InvokeRequest request) {
        String plain = request.plainMethod();
        if (plain != null) {
            return plain;
        }
        try {
            return MethodPath.of(request.method()).toPeerFormat();
        } catch (InvalidMethodException e) {
            // The callee rejects it with a proper error.
            return request.method();
        }
    }

    /** Whether the callee gets the encoded path back from the decoded one, and accepts it. */
    private static boolean isRecoverable(String encoded, String method) {
        return encoded.indexOf('%') < 0
                || (MethodPath.inRequestLine(method).equals(encoded)
                        && method.indexOf('#') < 0
                        && method.indexOf('?') < 0);
    }

    /** Whether the message has all fields that are required in a first frame. */
    public static boolean isComplete(InternalInvokeRequest envelope) {
        return envelope.hasMessage() && envelope.getMetadataCount() > 0;
    }

    /** Reads a received request. */
    public static InvokeRequest read(String appId, InternalInvokeRequest envelope, MessageBody body) {
        dev.inlay.protocol.internal.api.CommonProtos.InvokeRequest message = envelope.getMessage();
        MessageHeaders.Builder headers = PeerHeaders.fromWire(envelope.getMetadataMap());
        if (!message.getContentType().isEmpty()) {
            headers.set(PeerHeaders.CONTENT_TYPE, message.getContentType());
        }
        String encoded = PeerHeaders.first(envelope.getMetadataMap(), PeerHeaders.ENCODED_METHOD);
        boolean isEncoded = !encoded.isEmpty() && isEncodingOf(encoded, message.getMethod());
        return new InvokeRequest(
                appId,
                InvokeMessages.verb(message.getHttpExtension()),
                isEncoded ? encoded : MethodPath.inRequestLine(message.getMethod()),
                message.getHttpExtension().getQuerystring(),
                headers.build(),
                body.withType(message.getData().getTypeUrl()),
                isEncoded ? null : message.getMethod());
    }

    /** Dapr passes the headers of its application on, so the header may belong to another call. */
    private static boolean isEncodingOf(String encoded, String method) {
        try {
            return MethodPath.of(encoded).toPeerFormat().equals(method);
        } catch (InvalidMethodException e) {
            return false;
        }
    }
}
