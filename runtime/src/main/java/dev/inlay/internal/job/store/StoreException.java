package dev.inlay.internal.job.store;

/** The database of the scheduler cannot be used. */
public final class StoreException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean mayBeDone;

    /** @param mayBeDone whether the database may have executed the operation, as after a timeout or a broken connection */
    public StoreException(Throwable cause, boolean mayBeDone) {
        super("the database of the scheduler failed: " + cause.getMessage(), cause);
        this.mayBeDone = mayBeDone;
    }

    /** Whether the database may have executed the operation. */
    public boolean mayBeDone() {
        return mayBeDone;
    }
}
