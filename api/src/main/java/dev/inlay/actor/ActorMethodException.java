package dev.inlay.actor;

import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown to the caller of an actor when the method of the actor has thrown an exception. Its code is
 * {@link ActorError#INVOKE}.
 *
 * <p>The original exception is not sent between instances. An {@code @ExceptionHandler} should therefore take this
 * class, and read {@link #errorCode()}, {@link #reason()} and {@link #status()}.
 */
public final class ActorMethodException extends InlayException {

    private static final long serialVersionUID = 1;

    private final String errorCode;
    private final String reason;
    private final @Nullable FailureStatus status;

    /**
     * Creates the exception for a failure that declares no HTTP status.
     *
     * @param actor the actor that was called
     * @param method the name of the method that has failed
     * @param errorCode the kind of error, as {@link #errorCode()} describes it
     * @param reason the message of the actor's exception
     * @param cause the underlying exception, or {@code null}
     */
    public ActorMethodException(
            ActorKey actor, String method, String errorCode, String reason, @Nullable Throwable cause) {
        this(actor, method, errorCode, reason, null, cause);
    }

    /**
     * Creates the exception for a failure that may declare an HTTP status.
     *
     * @param actor the actor that was called
     * @param method the name of the method that has failed
     * @param errorCode the kind of error, as {@link #errorCode()} describes it
     * @param reason the message of the actor's exception
     * @param status the HTTP status that the actor's exception declares, or {@code null} if it declares none
     * @param cause the underlying exception, or {@code null}
     */
    public ActorMethodException(
            ActorKey actor,
            String method,
            String errorCode,
            String reason,
            @Nullable FailureStatus status,
            @Nullable Throwable cause) {
        super(ActorError.INVOKE, "the method " + method + " of the actor " + actor + " failed: " + reason, cause);
        this.errorCode = errorCode;
        this.reason = reason;
        this.status = status;
    }

    /**
     * Returns the kind of error that the actor has reported.
     *
     * @return the class name of the actor's exception without its package, or the code if that exception is an
     *     {@link InlayException}, or an empty string if the actor has not reported a kind
     */
    public String errorCode() {
        return errorCode;
    }

    /** {@return the original message of the actor's exception} */
    public String reason() {
        return reason;
    }

    /**
     * Returns the HTTP status that the actor's exception declares, for example with {@code @ResponseStatus}. A
     * controller that does not catch this exception responds with that status, whichever instance the actor is in.
     *
     * @return the status, or {@code null} if the exception declares none
     */
    public @Nullable FailureStatus status() {
        return status;
    }
}
