package dev.inlay.peer;

import dev.inlay.app.NoResponseException;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.resiliency.StatusCode;
import org.jspecify.annotations.Nullable;

/**
 * A call to another instance failed without a response from the application: the instance could not be reached,
 * rejected the call, or violated the protocol. A response with an error status is not an exception.
 */
public final class PeerException extends InlayException {

    private static final int FORBIDDEN = 403;

    private final ErrorCode.GrpcStatus status;
    private final @Nullable String description;

    /**
     * Creates the exception.
     *
     * @param status the gRPC status with which the call has ended
     * @param description the text of that status
     */
    public PeerException(
            String message, ErrorCode.GrpcStatus status, @Nullable String description, @Nullable Throwable cause) {
        // Dapr returns a special status for denied access to HTTP callers only.
        int httpStatus = status == ErrorCode.GrpcStatus.PERMISSION_DENIED ? FORBIDDEN : InvokeError.FAILED.httpStatus();
        super(InvokeError.FAILED, httpStatus, InvokeError.FAILED.grpcStatus(), message, cause);
        this.status = status;
        this.description = description;
    }

    /** The same exception with another message. */
    public PeerException withMessage(String message) {
        return new PeerException(message, status, description, getCause());
    }

    /** The status that the other instance returned, or that stands for the fault of the connection. */
    public ErrorCode.GrpcStatus peerStatus() {
        return status;
    }

    /** The text of that status. */
    public @Nullable String description() {
        return description;
    }

    /** The gRPC status code, for retry policies. */
    public StatusCode statusCode() {
        return StatusCode.grpc(status.number());
    }

    /**
     * Whether the connection or the authentication failed, not the call itself. A new connection, possibly to another
     * instance, can succeed.
     */
    public boolean isConnectionFault() {
        return status == ErrorCode.GrpcStatus.UNAVAILABLE || status == ErrorCode.GrpcStatus.UNAUTHENTICATED;
    }

    /**
     * {@inheritDoc}
     *
     * <p>False if the connection failed and the call may have been executed: only the caller knows whether it can be
     * executed twice.
     */
    @Override
    public boolean isRetryable() {
        return isConnectionFault()
                && getCause() instanceof NoResponseException failure
                && !failure.mayHaveBeenExecuted();
    }
}
