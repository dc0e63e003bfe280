package dev.inlay.lock.internal;

import dev.inlay.lock.LockClient;
import reactor.core.publisher.Mono;

/** Lets the starter look at the caller of a lock, of whose transactions the runtime knows nothing. */
public interface CheckedLocks {

    /** @param check is subscribed to before each attempt to acquire a lock, the first time on the caller's thread */
    LockClient checkedBy(Mono<Void> check);
}
