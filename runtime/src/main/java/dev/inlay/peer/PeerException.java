package dev.inlay.peer;

import dev.inlay.app.NoResponseException;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.ErrorMessages;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.resiliency.StatusCode;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * A call to another instance failed without a response from the application: the instance could not be reached,
 * rejected the call, or violated the protocol. A response with an error status is not an exception.
 */
public final class PeerException extends InlayException {

    private static final int FORBIDDEN = 403;

    private final transient Status status;

    private PeerException(int httpStatus, ErrorCode.GrpcStatus grpcStatus, String message, Status status) {
        super(InvokeError.FAILED, httpStatus, grpcStatus, message, status.getCause());
        this.status = status;
    }

    /** Creates the exception for a gRPC status, with a message in the format of Dapr's gRPC library. */
    static PeerException of(Status status) {
        Status effective = status;
        if (ImplicitRetry.isConnectionFault(status) && NoResponseException.of(status) == null) {
            // A proxy between the instances has responded, such as a service mesh.
            NoResponseException failure =
                    new NoResponseException(GoStatus.description(status), true, status.getCause());
            effective = status.withDescription(failure.getMessage()).withCause(failure);
        }
        return of(GoStatus.text(effective.getCode(), GoStatus.description(effective)), effective);
    }

    /** The failure that another instance has reported without gRPC. */
    static PeerException of(int code, String description) {
        return of(Status.fromCodeValue(code).withDescription(description));
    }

    /** A call without gRPC has got no response. */
    static PeerException unanswered(NoResponseException failure) {
        return of(Status.UNAVAILABLE.withDescription(failure.getMessage()).withCause(failure));
    }

    /** The same exception with another message. */
    public PeerException withMessage(String message) {
        return of(message, status);
    }

    private static PeerException of(String message, Status status) {
        // Dapr returns a special status for denied access to HTTP callers only.
        int httpStatus =
                status.getCode() == Status.Code.PERMISSION_DENIED ? FORBIDDEN : InvokeError.FAILED.httpStatus();
        return new PeerException(httpStatus, InvokeError.FAILED.grpcStatus(), message, status);
    }

    /** This instance could not get ready for calls, so nothing was sent. */
    static Throwable notStarted(Throwable cause) {
        String reason = "this instance cannot connect to others now: " + ErrorMessages.of(cause);
        return of(Status.UNAVAILABLE.withDescription(reason).withCause(new NoResponseException(reason, false, cause)));
    }

    /** The other instance violated the protocol. */
    static PeerException protocol(ProtocolViolationException violation) {
        return of(Status.INTERNAL.withDescription(violation.getMessage()).withCause(violation));
    }

    /** The status that the other instance returned, for a caller that speaks gRPC, too. */
    public StatusRuntimeException toStatusException() {
        return status.asRuntimeException();
    }

    /** The text of that status. */
    public @Nullable String description() {
        return status.getDescription();
    }

    /** The gRPC status code, for retry policies. */
    public StatusCode statusCode() {
        return StatusCode.grpc(status.getCode().value());
    }

    /**
     * Whether the connection or the authentication failed, not the call itself. A new connection, possibly to another
     * instance, can succeed.
     */
    public boolean isConnectionFault() {
        return ImplicitRetry.isConnectionFault(status);
    }

    /** Whether the call can be repeated without a retry policy. */
    boolean isRepeatable(String verb) {
        return ImplicitRetry.isSafe(status, verb);
    }

    /** Whether the other instance does not implement the method. */
    boolean isUnimplemented() {
        return status.getCode() == Status.Code.UNIMPLEMENTED;
    }

    /**
     * {@inheritDoc}
     *
     * <p>False if the connection failed and the call may have been executed: only the caller knows whether it can be
     * executed twice.
     */
    @Override
    public boolean isRetryable() {
        return ImplicitRetry.isSafe(status, ImplicitRetry.NO_VERB);
    }
}
