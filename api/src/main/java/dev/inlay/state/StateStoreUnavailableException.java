package dev.inlay.state;

import dev.inlay.error.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the state store cannot be reached or does not respond in time. The same request may succeed later. A
 * write that fails with this exception may have been executed nevertheless.
 *
 * <p>If the timeout or the circuit breaker of a resiliency policy has ended the request, the cause is an
 * {@link dev.inlay.resiliency.OperationTimeoutException} or a {@link dev.inlay.resiliency.CircuitBreakerOpenException}.
 */
public final class StateStoreUnavailableException extends StateStoreException {

    private final boolean withoutEffect;

    /**
     * Creates the exception for a request that the store may have executed without responding.
     *
     * @param code the error code of the operation
     * @param message the detail message
     * @param cause the underlying exception, or {@code null}
     */
    public StateStoreUnavailableException(ErrorCode code, String message, @Nullable Throwable cause) {
        this(code, message, cause, false);
    }

    private StateStoreUnavailableException(
            ErrorCode code, String message, @Nullable Throwable cause, boolean withoutEffect) {
        super(code, message, cause);
        this.withoutEffect = withoutEffect;
    }

    /**
     * Creates the exception for a request that has certainly changed nothing, because it was not sent or was rejected.
     *
     * @param code the error code of the operation
     * @param message the detail message
     * @param cause the underlying exception, or {@code null}
     * @return the exception
     */
    public static StateStoreUnavailableException withoutEffect(
            ErrorCode code, String message, @Nullable Throwable cause) {
        return new StateStoreUnavailableException(code, message, cause, true);
    }

    /** {@return whether the request has certainly changed nothing} */
    public boolean isWithoutEffect() {
        return withoutEffect;
    }

    @Override
    public boolean isRetryable() {
        return true;
    }
}
