package dev.inlay.lock;

import java.time.Duration;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * Acquires distributed locks. A lock is a lease, which is renewed in the background until it is released, and expires if the process
 * dies. Locks are neither reentrant nor fair, and belong to no thread.
 *
 * <p>A holder can lose its lock, for example during a long pause. Where that must do no harm, let the protected resource check the
 * {@linkplain HeldLock#fencingToken() fencing token}.
 *
 * <p>Fails with an {@link dev.inlay.error.InlayException} with a code of {@link dev.inlay.error.LockError}. Immutable and thread-safe.
 * Requests are sent on subscription.
 */
public interface LockClient {

    /**
     * Runs work while holding a lock, and releases the lock when the work ends or is cancelled. If the lock is lost, the work is
     * cancelled and the result fails with {@link dev.inlay.error.LockError#LOST}.
     *
     * @param maxWait as for {@link #lock}
     */
    <T> Mono<T> withLock(String resource, Duration maxWait, Function<HeldLock, Mono<T>> work);

    /** Acquires a lock if it is free; otherwise completes empty. The caller must release it. */
    Mono<HeldLock> tryLock(String resource);

    /**
     * Waits for a lock. The caller must release it.
     *
     * @param maxWait after this time, fails with {@link dev.inlay.error.LockError#TIMEOUT}; zero for a single attempt
     */
    Mono<HeldLock> lock(String resource, Duration maxWait);

    /** A client for the lock store with this component name, instead of {@code lockstore}. */
    LockClient store(String name);

    /**
     * A client whose locks have this lease instead of 30 seconds: the longest time for which a dead holder blocks others.
     *
     * @throws IllegalArgumentException unless it is between a second and a day
     */
    LockClient lease(Duration lease);

    /** The blocking variant of this client. */
    BlockingLockClient blocking();
}
