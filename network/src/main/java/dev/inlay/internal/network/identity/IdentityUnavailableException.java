package dev.inlay.internal.network.identity;

/** Sentry did not issue a certificate. The message names the sentry, the reason and what to do. */
public final class IdentityUnavailableException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private final boolean retryable;

    IdentityUnavailableException(String message, boolean retryable, Throwable cause) {
        super(message, cause);
        this.retryable = retryable;
    }

    /** Whether the same request can succeed later. */
    public boolean isRetryable() {
        return retryable;
    }
}
