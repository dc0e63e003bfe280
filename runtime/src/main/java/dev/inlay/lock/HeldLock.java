package dev.inlay.lock;

import reactor.core.publisher.Mono;

/** A lock that was acquired. It is renewed until it is released or lost. Thread-safe. */
public interface HeldLock {

    /** The name of what is locked. */
    String resource();

    /**
     * A number that is greater than that of every earlier holder. A resource that rejects tokens below the highest one it has seen
     * is safe from a holder that has lost the lock without noticing.
     */
    long fencingToken();

    /** Whether the lease that the store has confirmed last is still running. Does not ask the store. Once false, it stays false. */
    boolean isHeld();

    /**
     * Completes when the lock is lost: the store no longer has it, the lease has ended without a renewal, or the runtime has stopped.
     * Never completes for a lock that was released in time.
     */
    Mono<Void> whenLost();

    /**
     * Releases the lock. Does not fail: if the store is unavailable, the lock expires. Calling it again has no effect.
     *
     * @return false if the lock had been lost
     */
    Mono<Boolean> release();
}
