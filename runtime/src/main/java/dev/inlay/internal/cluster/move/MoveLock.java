package dev.inlay.internal.cluster.move;

import dev.inlay.lock.LockStore;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.UUID;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Lets one of the instances that start together move the data. It renews the lock itself, because the lock client needs the components of a
 * started runtime. Thread-safe.
 */
final class MoveLock {

    /** Another instance may have taken over. */
    static final class LostException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final LockStore store;
    private final String key;
    private final Duration expiry;
    private final TimeSource time;
    private final String owner = UUID.randomUUID().toString();
    private volatile long renewedNanos;

    MoveLock(LockStore store, String key, Duration expiry, TimeSource time) {
        this.store = store;
        this.key = key;
        this.expiry = expiry;
        this.time = time;
    }

    /** Empty if another instance holds the lock. */
    <T> Mono<T> whileHeld(Mono<T> work) {
        Mono<Long> acquired = Mono.defer(() -> {
            renewedNanos = time.nanoTime();
            return store.tryLock(key, owner, expiry);
        });
        Flux<Void> renewals = Flux.interval(expiry.dividedBy(3), time.scheduler())
                .onBackpressureDrop()
                .concatMap(tick -> renew().onErrorComplete(), 0);
        return Mono.usingWhen(
                acquired.map(token -> renewals.subscribe()),
                renewing -> work,
                renewing -> store.unlock(key, owner).doFirst(renewing::dispose).onErrorComplete());
    }

    /** Precedes each write, so that an instance that was paused does not bring back what the cluster has deleted since. */
    Mono<Void> confirm() {
        return Mono.defer(() -> time.since(renewedNanos).compareTo(expiry.dividedBy(2)) < 0 ? Mono.empty() : renew());
    }

    private Mono<Void> renew() {
        long start = time.nanoTime();
        return store.renew(key, owner, expiry)
                .filter(Boolean::booleanValue)
                .switchIfEmpty(Mono.error(LostException::new))
                .doOnNext(renewed -> renewedNanos = start)
                .then();
    }
}
