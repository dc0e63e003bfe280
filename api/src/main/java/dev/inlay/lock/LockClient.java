package dev.inlay.lock;

import java.time.Duration;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * A reactive client that acquires distributed locks, which give mutual exclusion among the instances of an application.
 *
 * <p>The starter auto-configures a bean of this type. In Spring MVC and other blocking code, use {@link #blocking()}.
 * To run a scheduled task on one instance, use a {@link dev.inlay.job.Job @Job} instead. To serialize the changes of
 * one entity, use an {@link dev.inlay.actor.Actor @Actor}.
 *
 * <p>A lock is a lease: the client renews it in the background until it is released, and it expires if the process
 * dies. Locks are neither reentrant nor fair, and they do not belong to a thread. A lock that is acquired or
 * released inside a {@code @Transactional} method is held until that transaction ends, and its loss prevents the commit.
 *
 * <p>A holder can lose its lock, for example during a long garbage collection pause. If two holders at once could
 * corrupt data, let the protected resource check the {@linkplain HeldLock#fencingToken() fencing token}.
 *
 * <p>A method sends its request when its result is subscribed to, and signals the exceptions that it documents as the
 * error of that result. Any attempt to acquire a lock can also fail with an {@link dev.inlay.error.InlayException} that
 * has one of these codes:
 *
 * <ul>
 *   <li>{@link dev.inlay.error.LockError#STORE_NOT_CONFIGURED} if the application has no lock store;
 *   <li>{@link dev.inlay.error.LockError#STORE_NOT_FOUND} if no lock store has the name;
 *   <li>{@link dev.inlay.error.LockError#RESOURCE_EMPTY} or {@link dev.inlay.error.LockError#NAME_INVALID} if the name
 *       of the lock is empty or invalid;
 *   <li>{@link dev.inlay.error.LockError#TRY_LOCK} if the store fails or cannot be reached.
 * </ul>
 *
 * <p>The client is immutable and thread-safe.
 */
public interface LockClient {

    /**
     * Acquires a lock, runs work, and releases the lock when the work completes, fails or is cancelled. If the lock is
     * lost in the meantime, the work is cancelled.
     *
     * @param <T> the type of the result
     * @param resource the name of the lock
     * @param maxWait the maximum time to wait for the lock; zero for a single attempt
     * @param work a function that gets the held lock and returns the work as a {@code Mono}
     * @return the result of the work
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.LockError#TIMEOUT} if the lock does not become
     *     free in time, and with {@link dev.inlay.error.LockError#LOST} if the lock was lost before the work had ended
     * @throws IllegalArgumentException if the time to wait is negative
     */
    <T> Mono<T> withLock(String resource, Duration maxWait, Function<HeldLock, Mono<T>> work);

    /**
     * Acquires a lock if it is free, without waiting for another holder. The caller must release the lock.
     *
     * @param resource the name of the lock
     * @return the lock, or an empty {@code Mono} if the lock is already held
     */
    Mono<HeldLock> tryLock(String resource);

    /**
     * Waits until a lock is free, and acquires it. The caller must release the lock; {@link #withLock} does that
     * automatically.
     *
     * @param resource the name of the lock
     * @param maxWait the maximum time to wait for the lock; zero for a single attempt
     * @return the lock
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.LockError#TIMEOUT} if the lock does not become
     *     free in time
     * @throws IllegalArgumentException if the time to wait is negative
     */
    Mono<HeldLock> lock(String resource, Duration maxWait);

    /**
     * Returns a client for another lock store than the default one, whose name is {@code lockstore}.
     *
     * @param name the name of the store's component
     * @return a client for that store, with the same lease as this client
     */
    LockClient store(String name);

    /**
     * Returns a client whose locks have another lease than the default of 30 seconds. The lease is the longest time for
     * which a crashed holder blocks others. It does not limit how long a running holder can keep a lock.
     *
     * @param lease the duration of the lease
     * @return a client with that lease, for the same store as this client
     * @throws IllegalArgumentException if the lease is shorter than a second or longer than a day. This exception is
     *     thrown immediately
     */
    LockClient lease(Duration lease);

    /** {@return a client with the same store and lease whose methods block until they have their result} */
    BlockingLockClient blocking();
}
