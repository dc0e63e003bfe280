package dev.inlay.lock;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A blocking {@link LockClient} for servlet applications and virtual threads. Throws {@link IllegalStateException} when called on an
 * event loop.
 */
public interface BlockingLockClient {

    /**
     * Runs work on this thread while holding a lock. If the lock is lost, the work is not interrupted; after it, this method throws with
     * {@link dev.inlay.error.LockError#LOST}.
     *
     * @param maxWait as for {@link #lock}
     */
    <T extends @Nullable Object> T withLock(String resource, Duration maxWait, Function<BlockingHeldLock, T> work);

    /** Acquires a lock if it is free. The caller must close it. */
    Optional<BlockingHeldLock> tryLock(String resource);

    /**
     * Waits for a lock. The caller must close it.
     *
     * @param maxWait after this time, throws with {@link dev.inlay.error.LockError#TIMEOUT}; zero for a single attempt
     */
    BlockingHeldLock lock(String resource, Duration maxWait);

    /** See {@link LockClient#store}. */
    BlockingLockClient store(String name);

    /** See {@link LockClient#lease}. */
    BlockingLockClient lease(Duration lease);
}
