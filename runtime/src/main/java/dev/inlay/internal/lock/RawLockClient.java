package dev.inlay.internal.lock;

import dev.inlay.lock.UnlockStatus;
import reactor.core.publisher.Mono;

/** Locks as Dapr's API has them: the caller names the owner, and nothing renews them. Thread-safe. */
public interface RawLockClient {

    /** Whether the lock was acquired. */
    Mono<Boolean> tryLock(String store, String resource, String owner, int expiryInSeconds);

    Mono<UnlockStatus> unlock(String store, String resource, String owner);
}
