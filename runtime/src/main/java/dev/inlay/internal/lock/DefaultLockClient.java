package dev.inlay.internal.lock;

import dev.inlay.error.InlayException;
import dev.inlay.error.LockError;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.lock.BlockingLockClient;
import dev.inlay.lock.HeldLock;
import dev.inlay.lock.LockClient;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** Waits for locks by polling, which is all that the holders behind Dapr's API allow: they announce no release. */
record DefaultLockClient(
        Leases leases, TimeSource time, String storeName, Duration leaseTime, Mono<TransactionLocks> ofCaller)
        implements LockClient, JoinableLocks {

    static final Duration DEFAULT_LEASE = Duration.ofSeconds(30);

    private static final Duration MIN_LEASE = Duration.ofSeconds(1);
    private static final Duration MAX_LEASE = Duration.ofDays(1);
    private static final long FIRST_PAUSE_MILLIS = 10;
    private static final long MAX_PAUSE_MILLIS = 250;

    @Override
    public <T> Mono<T> withLock(String resource, Duration maxWait, Function<HeldLock, Mono<T>> work) {
        Mono<T> lost = Mono.error(() -> InlayException.of(LockError.LOST, resource));
        return Mono.usingWhen(
                lock(resource, maxWait),
                held -> Mono.firstWithSignal(
                                held.whenLost().then(lost), Mono.defer(() -> held.isHeld() ? work.apply(held) : lost))
                        .singleOptional()
                        .flatMap(
                                result -> held.release().flatMap(wasHeld -> wasHeld ? Mono.justOrEmpty(result) : lost)),
                HeldLock::release);
    }

    @Override
    public Mono<HeldLock> tryLock(String resource) {
        return ofCaller.singleOptional().flatMap(transaction -> attempt(resource, transaction));
    }

    private Mono<HeldLock> attempt(String resource, Optional<TransactionLocks> transaction) {
        return Mono.defer(() -> Mono.justOrEmpty(transaction.map(locks -> locks.takeBack(storeName, resource))))
                .switchIfEmpty(leases.tryLock(storeName, resource, leaseTime))
                .<HeldLock>map(lock -> {
                    transaction.ifPresent(locks -> locks.add(lock));
                    return new JoinedLock(
                            lock, storeName, Mono.justOrEmpty(transaction).concatWith(ofCaller));
                })
                .onErrorMap(error -> CallerErrors.explain(
                        error, "acquire the lock '" + resource + "' in the lock store '" + storeName + "'"));
    }

    @Override
    public Mono<HeldLock> lock(String resource, Duration maxWait) {
        // Asked once, because later attempts are on other threads.
        return ofCaller.singleOptional().flatMap(transaction -> {
            if (maxWait.isNegative()) {
                throw new IllegalArgumentException("maxWait is " + maxWait + " (expected: zero or more)");
            }
            long start = time.nanoTime();
            AtomicLong ceiling = new AtomicLong(FIRST_PAUSE_MILLIS);
            return attempt(resource, transaction)
                    .repeatWhenEmpty(misses -> misses.concatMap(miss -> {
                        Duration left = maxWait.minus(time.since(start));
                        if (left.isNegative() || left.isZero()) {
                            return Mono.error(
                                    InlayException.of(LockError.TIMEOUT, resource, storeName, maxWait.toMillis()));
                        }
                        // With jitter, so that waiters do not all ask at the same time.
                        long most = ceiling.getAndUpdate(last -> Math.min(2 * last, MAX_PAUSE_MILLIS));
                        Duration pause =
                                Duration.ofMillis(ThreadLocalRandom.current().nextLong(most / 2, most + 1));
                        return time.pause(pause.compareTo(left) < 0 ? pause : left);
                    }));
        });
    }

    @Override
    public LockClient store(String name) {
        return new DefaultLockClient(leases, time, Objects.requireNonNull(name, "name"), leaseTime, ofCaller);
    }

    @Override
    public LockClient lease(Duration lease) {
        if (lease.compareTo(MIN_LEASE) < 0 || lease.compareTo(MAX_LEASE) > 0) {
            throw new IllegalArgumentException("the lease is " + lease + " (expected: from a second to a day)");
        }
        return new DefaultLockClient(leases, time, storeName, lease, ofCaller);
    }

    @Override
    public LockClient joining(Mono<TransactionLocks> other) {
        return new DefaultLockClient(leases, time, storeName, leaseTime, other);
    }

    @Override
    public BlockingLockClient blocking() {
        return new DefaultBlockingLockClient(this);
    }
}
