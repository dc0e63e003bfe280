package dev.inlay.internal.call;

import dev.inlay.internal.support.ErrorMessages;
import org.jspecify.annotations.Nullable;

/** A run has ended through no fault of its work. Its source repeats the work, and counts neither an attempt nor a crash. */
public final class RunAbortedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean isShutdown;

    private RunAbortedException(String message, boolean isShutdown) {
        // Without a cause, so that no rule for the exceptions of the application matches.
        super(message, null, false, false);
        this.isShutdown = isShutdown;
    }

    /** @param failure what the method has thrown; null if it was stopped */
    public static RunAbortedException shutdown(@Nullable Throwable failure) {
        return new RunAbortedException(
                "the application is shutting down"
                        + (failure == null ? "" : ", and the method has failed: " + ErrorMessages.of(failure)),
                true);
    }

    public static RunAbortedException lostClaim() {
        return new RunAbortedException("this instance has lost its claim to the work", false);
    }

    public static RunAbortedException refusedCompletion() {
        return new RunAbortedException(
                "its transaction has changed its role or become read-only, which the completion of its job did not expect",
                false);
    }

    public boolean isShutdown() {
        return isShutdown;
    }
}
