package dev.inlay.lock;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A blocking client that acquires distributed locks, for Spring MVC and other code that may block.
 *
 * <p>Inject it, or call {@link LockClient#blocking()}. The documentation of {@link LockClient} describes the guarantees of a
 * lock, and the errors that any attempt can have. In WebFlux code, use that client instead: this one throws an
 * {@link IllegalStateException} on an event loop thread. The client is immutable and thread-safe.
 */
public interface BlockingLockClient {

    /**
     * Acquires a lock, runs work on the calling thread, and releases the lock when the work returns or throws. If the
     * lock is lost in the meantime, the work is not interrupted, and this method throws an exception after the work has
     * returned.
     *
     * @param <T> the type of the result
     * @param resource the name of the lock
     * @param maxWait the maximum time to wait for the lock; zero for a single attempt
     * @param work a function that gets the held lock and does the work
     * @return the result of the work
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.LockError#TIMEOUT} if the lock does not become
     *     free in time, and with {@link dev.inlay.error.LockError#LOST} if the lock was lost before the work had ended
     * @throws IllegalArgumentException if the time to wait is negative
     */
    <T extends @Nullable Object> T withLock(String resource, Duration maxWait, Function<BlockingHeldLock, T> work);

    /**
     * Acquires a lock if it is free, without waiting for another holder. The caller must close the lock.
     *
     * @param resource the name of the lock
     * @return the lock, or an empty {@code Optional} if the lock is already held
     */
    Optional<BlockingHeldLock> tryLock(String resource);

    /**
     * Waits until a lock is free, and acquires it. The caller must close the lock, preferably with try-with-resources.
     *
     * @param resource the name of the lock
     * @param maxWait the maximum time to wait for the lock; zero for a single attempt
     * @return the lock
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.LockError#TIMEOUT} if the lock does not become
     *     free in time
     * @throws IllegalArgumentException if the time to wait is negative
     */
    BlockingHeldLock lock(String resource, Duration maxWait);

    /**
     * Returns a client for another lock store than the default one, whose name is {@code lockstore}.
     *
     * @param name the name of the store's component
     * @return a client for that store, with the same lease as this client
     */
    BlockingLockClient store(String name);

    /**
     * Returns a client whose locks have another lease than the default of 30 seconds. The lease is the longest time for
     * which a crashed holder blocks others. It does not limit how long a running holder can keep a lock.
     *
     * @param lease the duration of the lease
     * @return a client with that lease, for the same store as this client
     * @throws IllegalArgumentException if the lease is shorter than a second or longer than a day
     */
    BlockingLockClient lease(Duration lease);
}
