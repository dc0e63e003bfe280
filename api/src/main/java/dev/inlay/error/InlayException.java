package dev.inlay.error;

import dev.inlay.internal.support.Rewording;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The unchecked exception with which a call of an Inlay client fails. Catch a subclass, such as {@code EtagMismatchException} or {@code
 * ActorMethodException}, to handle one kind of failure, and this class to handle all of them. {@code WorkflowClient} has exceptions of
 * its own.
 *
 * <ul>
 *   <li>{@link #getMessage()} is a sentence for people. It says what was attempted, why it failed and, where a fix is known, what to do.
 *       Its wording may change with any release, so do not parse it.
 *   <li>{@link #getCause()} is the underlying failure, such as the exception of a database driver, or that of an actor in this process.
 *   <li>{@link #code()} and {@link #isRetryable()} are for decisions in code.
 *   <li>{@link #wireMessage()}, {@link #httpStatus()}, {@link #grpcStatus()} and {@link #details()} describe the same failure as the
 *       HTTP and gRPC APIs report it.
 * </ul>
 */
public class InlayException extends RuntimeException implements Cloneable {

    static {
        Rewording.register(InlayException::reworded);
    }

    private final ErrorCode code;
    private final int httpStatus;
    private final ErrorCode.GrpcStatus grpcStatus;
    private final transient List<ErrorDetail> details;

    /** Set only in a new copy, before {@link #reworded} returns it. */
    private @Nullable String rewordedMessage;

    private @Nullable String wireMessage;

    /**
     * Creates an exception with the statuses of its code.
     *
     * @param code the kind of error
     * @param message what has failed and why, without secrets or payloads
     * @param cause the underlying failure, or null if there is none
     */
    public InlayException(ErrorCode code, String message, @Nullable Throwable cause) {
        this(code, code.httpStatus(), code.grpcStatus(), message, cause);
    }

    /**
     * Creates an exception with the statuses of its code and with structured details.
     *
     * @param code the kind of error
     * @param message what has failed and why, without secrets or payloads
     * @param cause the underlying failure, or null if there is none
     * @param details what the HTTP and gRPC APIs return in addition to the code and the message
     */
    public InlayException(ErrorCode code, String message, @Nullable Throwable cause, List<ErrorDetail> details) {
        this(code, code.httpStatus(), code.grpcStatus(), message, cause, details);
    }

    /**
     * Creates an exception without a cause.
     *
     * @param code the kind of error
     * @param message what has failed and why, without secrets or payloads
     */
    public InlayException(ErrorCode code, String message) {
        this(code, message, null);
    }

    /**
     * Creates an exception whose statuses depend on the cause and not only on the code, as those of an ETag mismatch do.
     *
     * @param code the kind of error
     * @param httpStatus the status with which the HTTP API responds
     * @param grpcStatus the status with which the gRPC API responds
     * @param message what has failed and why, without secrets or payloads
     * @param cause the underlying failure, or null if there is none
     */
    protected InlayException(
            ErrorCode code,
            int httpStatus,
            ErrorCode.GrpcStatus grpcStatus,
            String message,
            @Nullable Throwable cause) {
        this(code, httpStatus, grpcStatus, message, cause, List.of());
    }

    private InlayException(
            ErrorCode code,
            int httpStatus,
            ErrorCode.GrpcStatus grpcStatus,
            String message,
            @Nullable Throwable cause,
            List<ErrorDetail> details) {
        super(message, cause);
        this.code = code;
        this.httpStatus = httpStatus;
        this.grpcStatus = grpcStatus;
        this.details = List.copyOf(details);
    }

    /**
     * Creates an exception whose message is the text of its code.
     *
     * @param code the kind of error
     * @param arguments the values for the placeholders in that text
     * @return the exception, which has no cause
     */
    public static InlayException of(ErrorCode code, Object... arguments) {
        return new InlayException(code, code.text(arguments), null);
    }

    private InlayException reworded(String message, String wireMessage) {
        try {
            InlayException copy = (InlayException) super.clone();
            copy.rewordedMessage = message;
            copy.wireMessage = wireMessage;
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the class is Cloneable", e);
        }
    }

    @Override
    public @Nullable String getMessage() {
        return rewordedMessage == null ? super.getMessage() : rewordedMessage;
    }

    /**
     * Returns the text with which the HTTP and gRPC APIs report this failure. It is Dapr's text wherever Dapr has the same error, and it
     * is the one that the pages in {@code docs/errors} list.
     *
     * @return the text, which equals {@link #getMessage()} if the failure has only one wording
     */
    public String wireMessage() {
        return wireMessage == null ? Objects.requireNonNullElseGet(getMessage(), this::toString) : wireMessage;
    }

    /**
     * Returns the kind of error.
     *
     * @return a constant to compare with {@code ==}, such as {@link StateError#STORE_NOT_FOUND}
     */
    public ErrorCode code() {
        return code;
    }

    /**
     * Returns the status with which the HTTP API reports this failure.
     *
     * @return the status, which can be more specific than that of the {@link #code()}, such as 409 for an ETag mismatch
     */
    public int httpStatus() {
        return httpStatus;
    }

    /**
     * Returns the status with which the gRPC API reports this failure.
     *
     * @return the status, which can be more specific than that of the {@link #code()}
     */
    public ErrorCode.GrpcStatus grpcStatus() {
        return grpcStatus;
    }

    /**
     * Returns the structured details that the APIs send in addition to the one that {@link ErrorCode#reason()} defines.
     *
     * @return an unmodifiable list, which is empty for most errors
     */
    public List<ErrorDetail> details() {
        return details;
    }

    /**
     * Returns whether the failure is known to be temporary, as an outage, a timeout or an open circuit breaker is. The failed call may
     * still have had its effect, so retry only what is idempotent.
     *
     * @return true if the same call can succeed later; false if it cannot, or if that is not known
     */
    public boolean isRetryable() {
        return false;
    }
}
