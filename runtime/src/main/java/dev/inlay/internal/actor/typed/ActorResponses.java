package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorMethodException;
import dev.inlay.actor.FailureStatus;
import dev.inlay.codec.JsonCodec;
import dev.inlay.error.InlayException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.FatalErrorException;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the responses of actors, so that callers with any of Dapr's SDKs understand them. */
record ActorResponses(JsonCodec codec) {

    private static final MessageHeaders JSON = MessageHeaders.of("content-type", "application/json");

    private static final InvokeResponse NOTHING = new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty());

    private static final InvokeResponse NULL =
            new InvokeResponse(200, JSON, MessageBody.of("null".getBytes(StandardCharsets.UTF_8)));

    /** Marks calls that came by the HTTP API. */
    private static final String HTTP_API_HEADER = "Dapr-API-Call";

    /** In characters. Errors can become gRPC metadata, whose size is limited. */
    private static final int MAX_MESSAGE_LENGTH = 2000;

    private static final int MAX_REASON_LENGTH = 500;

    /**
     * The response for a result.
     *
     * @param result null if the method returned nothing
     * @param type its declared type
     * @param request the headers of the request
     * @param writer writes the result
     */
    static InvokeResponse of(@Nullable Object result, Type type, MessageHeaders request, JsonCodec writer) {
        if (result == null) {
            // The SDK for Python calls by HTTP and fails without JSON; that for Java calls by gRPC and fails with null.
            return request.contains(HTTP_API_HEADER) ? NULL : NOTHING;
        }
        return result instanceof byte[] bytes
                ? new InvokeResponse(200, MessageHeaders.of("content-type", Results.BYTES), MessageBody.of(bytes))
                : new InvokeResponse(200, JSON, MessageBody.of(writer.encode(result, type)));
    }

    /**
     * The error for an exception of an actor: that of a response with status 500, whose body has the same fields as the errors of
     * Dapr's API. Callers with the SDKs would take an error that is a successful response with Dapr's header for the result.
     *
     * @param status what the exception declares; null for nothing
     */
    RuntimeException failure(Throwable reason, @Nullable FailureStatus status) {
        Map<String, Object> error = new LinkedHashMap<>();
        error.put("errorCode", code(reason));
        error.put("message", shortened(ErrorMessages.of(reason), MAX_MESSAGE_LENGTH));
        if (status != null) {
            error.put(ActorFailures.STATUS, status.code());
            error.put(ActorFailures.STATUS_REASON, shortened(status.reason(), MAX_REASON_LENGTH));
        }
        return new IllegalStateException(
                ActorFailures.RESPONSE_TEXT + "(500) " + new String(codec.encode(error), StandardCharsets.UTF_8),
                reason);
    }

    private static String shortened(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, maxLength) + "…";
    }

    private static String code(Throwable failure) {
        if (failure instanceof ActorMethodException remote) {
            return remote.errorCode();
        }
        return failure instanceof InlayException known
                ? known.code().code()
                : FatalErrorException.unwrap(failure).getClass().getSimpleName();
    }
}
