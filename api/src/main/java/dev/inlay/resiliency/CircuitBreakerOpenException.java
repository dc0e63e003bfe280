package dev.inlay.resiliency;

import dev.inlay.error.CommonError;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.InlayException;

/** The circuit breaker rejected the call, because its target has failed too often. */
public final class CircuitBreakerOpenException extends InlayException {

    /** Creates the exception. */
    public CircuitBreakerOpenException(String circuitBreaker) {
        super(
                CommonError.INTERNAL,
                CommonError.INTERNAL.httpStatus(),
                ErrorCode.GrpcStatus.UNAVAILABLE,
                "circuit breaker is open: " + circuitBreaker
                        + " rejects calls until its timeout has passed and its trial calls have succeeded",
                null);
    }

    @Override
    public boolean isRetryable() {
        return true;
    }
}
