package dev.inlay.resiliency;

import dev.inlay.error.CommonError;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.InlayException;
import dev.inlay.internal.support.Durations;
import java.time.Duration;

/** An operation exceeded the timeout of its policy. */
public final class OperationTimeoutException extends InlayException {

    /** Creates the exception. */
    public OperationTimeoutException(String operation, Duration timeout) {
        super(
                CommonError.INTERNAL,
                CommonError.INTERNAL.httpStatus(),
                ErrorCode.GrpcStatus.DEADLINE_EXCEEDED,
                operation + " did not finish within its timeout of " + Durations.format(timeout),
                null);
    }

    @Override
    public boolean isRetryable() {
        return true;
    }
}
