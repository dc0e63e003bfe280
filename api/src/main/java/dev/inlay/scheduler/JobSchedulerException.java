package dev.inlay.scheduler;

import org.jspecify.annotations.Nullable;

/** A scheduler has rejected a call, or could not be reached. */
public final class JobSchedulerException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** Why the call failed. */
    public enum Reason {
        /** The job is invalid, for example its schedule. */
        INVALID,
        /** There is already a job with this key. */
        EXISTS,
        /** The scheduler cannot be reached. */
        UNAVAILABLE,
        /** There is no scheduler. */
        DISABLED,
        /** This process keeps the jobs, and has no state store for them. */
        NO_STORE,
        /** Any other failure of the scheduler. */
        FAILED
    }

    private final Reason reason;

    /** Creates the exception. */
    public JobSchedulerException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** Why the call has failed. */
    public Reason reason() {
        return reason;
    }
}
