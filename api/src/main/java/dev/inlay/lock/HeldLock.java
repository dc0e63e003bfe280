package dev.inlay.lock;

import reactor.core.publisher.Mono;

/**
 * A distributed lock that {@link LockClient} has acquired. Its lease is renewed in the background until the lock is
 * released or lost. The lock is thread-safe.
 */
public interface HeldLock {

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
     * Signals the loss of the lock. A lock is lost when the store no longer has it, when the lease ends without a
     * renewal, or when the runtime stops.
     *
     * @return a {@code Mono} that completes when the lock is lost. It never completes for a lock that was released in
     *     time
     */
    Mono<Void> whenLost();

    /**
     * Releases the lock. The release does not fail: if the store is unavailable, the lock expires with its lease. A
     * second call has no effect.
     *
     * @return {@code false} if the lock had been lost before, and otherwise {@code true}
     */
    Mono<Boolean> release();
}
