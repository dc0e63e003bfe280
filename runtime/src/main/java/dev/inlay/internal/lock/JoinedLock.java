package dev.inlay.internal.lock;

import dev.inlay.lock.HeldLock;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A lock as its holder sees it. Its release waits for the transaction in which it was acquired, or else for the one that releases it. */
final class JoinedLock implements HeldLock {

    private final HeldLock lock;

    /** Whether the lock was held when a transaction took it over; empty if none has. The first release decides. */
    private final Mono<Boolean> handOver;

    private volatile boolean isHandedOver;

    /** @param transactions the candidates, in the order of preference */
    JoinedLock(HeldLock lock, String store, Flux<TransactionLocks> transactions) {
        this.lock = lock;
        this.handOver = transactions
                .filter(transaction -> transaction.keep(store, lock))
                .next()
                .map(transaction -> {
                    isHandedOver = true;
                    return lock.isHeld();
                })
                .cache();
    }

    @Override
    public String resource() {
        return lock.resource();
    }

    @Override
    public long fencingToken() {
        return lock.fencingToken();
    }

    @Override
    public boolean isHeld() {
        return !isHandedOver && lock.isHeld();
    }

    @Override
    public Mono<Void> whenLost() {
        return lock.whenLost()
                .then(Mono.defer(() -> isHandedOver
                        ? handOver.flatMap(wasHeld -> wasHeld ? Mono.never() : Mono.empty())
                        : Mono.empty()));
    }

    @Override
    public Mono<Boolean> release() {
        return handOver.switchIfEmpty(lock.release());
    }
}
