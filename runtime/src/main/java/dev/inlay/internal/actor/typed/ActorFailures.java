package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodException;
import dev.inlay.actor.FailureStatus;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.support.Rewording;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the error of an actor in the error of its runtime. */
record ActorFailures(JsonCodec codec) {

    /** How Dapr's runtime reports a response with another status than 200; the status and the body follow. */
    static final String RESPONSE_TEXT = "error from actor service: ";

    /** Fields of an error that only Inlay writes. Not {@code status}, which Spring Boot's error responses have with other meaning. */
    static final String STATUS = "responseStatus";

    static final String STATUS_REASON = "responseReason";

    private static final Pattern RESPONSE = Pattern.compile(RESPONSE_TEXT + "\\(\\d+\\) (.*)", Pattern.DOTALL);

    /** The exception for a failed call. Failures that are not those of the actor keep their code. */
    Throwable of(ActorKey actor, String method, Throwable failure) {
        if (!(failure instanceof InlayException known) || known instanceof ActorMethodException) {
            return failure;
        }
        Matcher response = RESPONSE.matcher(known.wireMessage());
        if (known.code() != ActorError.INVOKE || !response.find()) {
            return CallerErrors.explain(known, "call the method " + method + " of the actor " + actor);
        }
        ActorMethodException failed =
                of(actor, method, response.group(1).getBytes(StandardCharsets.UTF_8), causeOf(known));
        return Rewording.copy(failed, ErrorMessages.of(failed), known.wireMessage());
    }

    /** The actor's own exception if the actor is in this process, and otherwise the failure of the call to its instance. */
    private static Throwable causeOf(InlayException failure) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        boolean isLocal = cause instanceof IllegalStateException
                && ErrorMessages.of(cause).startsWith(RESPONSE_TEXT);
        return isLocal ? Objects.requireNonNullElse(cause.getCause(), cause) : cause;
    }

    /** The exception for a response that is an error. The SDKs of Dapr write JSON with a message, or any text. */
    ActorMethodException of(ActorKey actor, String method, byte[] body, @Nullable Throwable cause) {
        String text = new String(body, StandardCharsets.UTF_8).strip();
        try {
            Map<?, ?> error = text.startsWith("{") ? codec.decode(body, Map.class) : null;
            if (error != null && error.get("message") instanceof String message) {
                Object code = error.get("errorCode");
                return new ActorMethodException(
                        actor, method, code == null ? "" : code.toString(), message, status(error), cause);
            }
        } catch (CodecException e) {
            // Then it is text that only looks like JSON.
        }
        return new ActorMethodException(actor, method, "", text.isEmpty() ? "it has not said why" : text, cause);
    }

    private static @Nullable FailureStatus status(Map<?, ?> error) {
        return error.get(STATUS) instanceof Number code && code.longValue() >= 100 && code.longValue() <= 999
                ? new FailureStatus(code.intValue(), error.get(STATUS_REASON) instanceof String reason ? reason : "")
                : null;
    }
}
