package dev.inlay.internal.lock;

import dev.inlay.internal.lock.StoreCalls.Operation;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Handoff;
import dev.inlay.lock.HeldLock;
import dev.inlay.lock.LockStore;
import dev.inlay.lock.UnlockStatus;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Renews one lock.
 *
 * <p>Invariant: the deadline is counted from the moment when the last confirmed request was sent, which is before the store has started
 * to count. So the holder stops believing in its lock before the store gives it to another one.
 */
final class LockLease implements HeldLock {

    private static final Logger LOG = LoggerFactory.getLogger(LockLease.class);

    private static final int RENEWALS_PER_LEASE = 3;
    private static final int RETRIES_PER_LEASE = 10;

    /** The lease ends earlier by this fraction, since the clock of the store may run faster. */
    private static final int DRIFT_DIVISOR = 100;

    private final Grant grant;
    private final StoreCalls calls;
    private final TimeSource time;
    private final Consumer<LockLease> onEnd;
    private final long leaseNanos;
    private final Sinks.Empty<Void> lost = Sinks.empty();
    private final Disposable.Swap expiry = Disposables.swap();
    private final Disposable.Swap renewals = Disposables.swap();
    private final Mono<Boolean> released = Mono.defer(this::unlock).cache();

    private long deadline;
    private boolean hasEnded;
    private volatile String problem = "";

    /**
     * A lock that a store has granted.
     *
     * @param sentAt when the request was sent, by {@link TimeSource#nanoTime()}
     */
    record Grant(String store, String resource, String owner, Duration lease, long token, long sentAt) {

        /** The same lock after a confirmed renewal that was sent at this time. */
        Grant renewedAt(long renewalSentAt) {
            return new Grant(store, resource, owner, lease, token, renewalSentAt);
        }

        long deadline() {
            return sentAt + lease.toNanos() - lease.toNanos() / DRIFT_DIVISOR;
        }
    }

    /** @param onEnd is called when the lock is no longer renewed */
    LockLease(Grant grant, StoreCalls calls, TimeSource time, Consumer<LockLease> onEnd) {
        this.grant = grant;
        this.calls = calls;
        this.time = time;
        this.onEnd = onEnd;
        this.leaseNanos = grant.lease().toNanos();
        this.deadline = grant.deadline();
    }

    void start() {
        watchDeadline();
        AtomicLong due = new AtomicLong(grant.sentAt() + leaseNanos / RENEWALS_PER_LEASE);
        renewals.update(Mono.defer(() -> Mono.delay(
                        Duration.ofNanos(Math.max(0, due.get() - time.nanoTime())), time.detachedScheduler()))
                .flatMap(tick -> renew())
                .doOnNext(due::set)
                .repeat(this::isHeld)
                .subscribe());
    }

    /** Emits the time of the next renewal. */
    private Mono<Long> renew() {
        long sentAt = time.nanoTime();
        if (!isHeld()) {
            return Mono.empty();
        }
        Duration interval = grant.lease().dividedBy(RENEWALS_PER_LEASE);
        return call(Operation.RENEW, (locks, key) -> locks.renew(key, grant.owner(), grant.lease()))
                .timeout(interval, time.detachedScheduler())
                .map(isRenewed -> {
                    if (isRenewed) {
                        extend(sentAt);
                    } else {
                        lose("the store no longer has it");
                    }
                    return sentAt + interval.toNanos();
                })
                .onErrorResume(error -> {
                    problem = error instanceof TimeoutException ? ": no response" : ": " + ErrorMessages.of(error);
                    return Mono.just(time.nanoTime() + leaseNanos / RETRIES_PER_LEASE);
                });
    }

    /** A confirmation after the deadline is too late: the holder may have been told that the lock is lost. */
    private synchronized void extend(long sentAt) {
        if (isHeld()) {
            deadline = grant.renewedAt(sentAt).deadline();
            problem = "";
        }
    }

    private synchronized long remainingNanos() {
        return hasEnded ? 0 : deadline - time.nanoTime();
    }

    private void watchDeadline() {
        expiry.update(Mono.defer(
                        () -> Mono.delay(Duration.ofNanos(Math.max(0, remainingNanos())), time.detachedScheduler()))
                .repeat(this::isHeld)
                .doOnComplete(this::expire)
                .subscribe());
    }

    private void expire() {
        lose("it was not renewed within its lease of " + grant.lease().toMillis() + " ms" + problem);
    }

    void lose(String reason) {
        if (end()) {
            LOG.warn("The lock '{}' of lock store {} is lost: {}", grant.resource(), grant.store(), reason);
            Handoff.run(lost::tryEmitEmpty, time.detachedScheduler());
        }
    }

    /** Whether this call has ended the lease. */
    private boolean end() {
        synchronized (this) {
            if (hasEnded) {
                return false;
            }
            hasEnded = true;
        }
        expiry.dispose();
        renewals.dispose();
        onEnd.accept(this);
        return true;
    }

    private Mono<Boolean> unlock() {
        if (!isHeld()) {
            expire();
        }
        boolean wasHeld = end();
        AtomicInteger attempts = new AtomicInteger();
        return call(Operation.UNLOCK, (locks, key) -> {
                    attempts.incrementAndGet();
                    return locks.unlock(key, grant.owner());
                })
                // After a retry the status says nothing, since an earlier attempt may have released the lock.
                .map(status -> wasHeld && (status == UnlockStatus.SUCCESS || attempts.get() > 1))
                .timeout(grant.lease(), time.detachedScheduler())
                .onErrorResume(error -> {
                    LOG.warn(
                            "The lock '{}' of lock store {} could not be released, and will expire: {}",
                            grant.resource(),
                            grant.store(),
                            ErrorMessages.of(error));
                    return Mono.just(wasHeld);
                });
    }

    private <T> Mono<T> call(Operation operation, BiFunction<LockStore, String, Mono<T>> attempt) {
        return calls.call(operation, grant.store(), grant.resource(), grant.owner(), attempt);
    }

    @Override
    public String resource() {
        return grant.resource();
    }

    @Override
    public long fencingToken() {
        return grant.token();
    }

    @Override
    public boolean isHeld() {
        return remainingNanos() > 0;
    }

    @Override
    public Mono<Void> whenLost() {
        return lost.asMono();
    }

    @Override
    public Mono<Boolean> release() {
        return Handoff.fromIo(released, time.detachedScheduler());
    }
}
