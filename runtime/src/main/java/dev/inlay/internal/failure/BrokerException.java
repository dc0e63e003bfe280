package dev.inlay.internal.failure;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import org.jspecify.annotations.Nullable;

/** A failure that a broker has classified. The health endpoint shows its message, which must not contain a secret. */
public final class BrokerException extends InlayException {

    private final boolean isRetryable;

    public BrokerException(String message, @Nullable Throwable cause, boolean isRetryable) {
        super(CommonError.INTERNAL, message, cause);
        this.isRetryable = isRetryable;
    }

    @Override
    public boolean isRetryable() {
        return isRetryable;
    }
}
