package dev.inlay.internal.lock;

import dev.inlay.lock.LockClient;
import reactor.core.publisher.Mono;

/** A lock client that can hold its locks until the transaction of their holder ends. */
public interface JoinableLocks {

    /** @param ofCaller the locks of the subscriber's transaction; empty outside a transaction. It must not change the thread */
    LockClient joining(Mono<TransactionLocks> ofCaller);
}
