package dev.inlay.spring.outbox;

import dev.inlay.lock.LockClient;
import dev.inlay.lock.internal.CheckedLocks;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Warns once of a lock that is acquired inside a transaction, and so is usually released before the commit. */
final class EarlyUnlockWarning {

    private static final Logger LOG = LoggerFactory.getLogger(EarlyUnlockWarning.class);

    private EarlyUnlockWarning() {}

    static LockClient addTo(LockClient client) {
        AtomicBoolean hasWarned = new AtomicBoolean();
        Mono<Void> check = Mono.defer(() -> hasWarned.get() ? Mono.just(false) : CallerTransaction.isInAny())
                .doOnNext(isInTransaction -> {
                    if (isInTransaction && !hasWarned.getAndSet(true)) {
                        LOG.warn(
                                "A lock is acquired inside a transaction. If it is released before the commit, its next holder does not"
                                        + " see the changes of this transaction (cure: acquire the lock outside the @Transactional method)");
                    }
                })
                .then();
        return client instanceof CheckedLocks locks ? locks.checkedBy(check) : client;
    }
}
