package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.Any;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Converts HTTP statuses to gRPC statuses by Dapr's table. The message is the reason phrase; the details contain the
 * HTTP status and the start of the body.
 */
final class HttpStatusMapping {

    /** The number of characters of a body that Dapr includes. */
    private static final int MAX_SHOWN = 63;

    private static final Map<Integer, Code> CODES = Map.ofEntries(
            Map.entry(408, Code.CANCELLED),
            Map.entry(400, Code.INTERNAL),
            Map.entry(504, Code.DEADLINE_EXCEEDED),
            Map.entry(404, Code.NOT_FOUND),
            Map.entry(409, Code.ALREADY_EXISTS),
            Map.entry(403, Code.PERMISSION_DENIED),
            Map.entry(401, Code.UNAUTHENTICATED),
            Map.entry(429, Code.RESOURCE_EXHAUSTED),
            Map.entry(501, Code.UNIMPLEMENTED),
            Map.entry(503, Code.UNAVAILABLE));

    /** Reason phrases that differ from Netty's. */
    private static final Map<Integer, String> PHRASES =
            Map.of(414, "Request URI Too Long", 418, "I'm a teapot", 425, "Too Early");

    private HttpStatusMapping() {}

    /** The exception for an HTTP status other than 2xx. */
    static StatusRuntimeException toException(int httpStatus, byte[] body) {
        return toException(httpStatus, firstCharacters(body));
    }

    /** The exception for an HTTP status other than 2xx. */
    static StatusRuntimeException toException(int httpStatus, String message) {
        String phrase = phrase(httpStatus);
        ErrorInfo info = ErrorInfo.newBuilder()
                .setReason(phrase)
                .setDomain(GrpcErrors.DOMAIN)
                .putMetadata("http.code", String.valueOf(httpStatus))
                .putMetadata("http.error_message", message)
                .build();
        return StatusProto.toStatusRuntimeException(Status.newBuilder()
                .setCode(CODES.getOrDefault(httpStatus, Code.UNKNOWN).value())
                .setMessage(phrase)
                .addDetails(Any.pack(info))
                .build());
    }

    private static String phrase(int httpStatus) {
        String phraseOfDapr = PHRASES.get(httpStatus);
        if (phraseOfDapr != null) {
            return phraseOfDapr;
        }
        String phrase = HttpResponseStatus.valueOf(httpStatus).reasonPhrase();
        // Netty returns a text such as "Server Error (599)" for unknown statuses.
        return phrase.endsWith("(" + httpStatus + ")") ? "" : phrase;
    }

    private static String firstCharacters(byte[] body) {
        ByteBuffer bytes = ByteBuffer.wrap(body, 0, Math.min(body.length, MAX_SHOWN));
        CharBuffer text = CharBuffer.allocate(MAX_SHOWN);
        StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE)
                .decode(bytes, text, false);
        return text.flip().toString();
    }
}
