package dev.inlay.lock;

/**
 * A distributed lock that {@link BlockingLockClient} has acquired, for use with try-with-resources. Its lease is
 * renewed in the background until the lock is closed or lost. The lock is thread-safe.
 */
public interface BlockingHeldLock extends AutoCloseable {

    /** {@return the name of the lock} */
    String resource();

    /**
     * Returns the fencing token of this holder. Pass it with each write to the protected resource, and let the resource
     * reject tokens below the highest one that it has seen. The resource is then safe from a holder that has lost the
     * lock without noticing.
     *
     * @return a number that is greater than the token of every earlier holder of the lock
     */
    long fencingToken();

    /**
     * Tells whether the lease that the store has last confirmed is still running. This method does not contact the
     * store. Once it has returned {@code false}, it never returns {@code true} again.
     *
     * @return whether the lock is still held, as far as this process knows
     */
    boolean isHeld();

    /**
     * Registers a listener for the {@linkplain HeldLock#whenLost() loss of the lock}. The listener is also called if
     * the lock is already lost.
     *
     * @param listener the listener, which runs on another thread and may block
     */
    void onLost(Runnable listener);

    /**
     * Releases the lock, even if it was lost or the calling thread is interrupted. If the store is unavailable, the
     * lock expires with its lease.
     */
    @Override
    void close();
}
