package dev.inlay.internal.lock;

import dev.inlay.internal.lock.LockLease.Grant;
import dev.inlay.internal.lock.StoreCalls.Operation;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.lock.HeldLock;
import dev.inlay.lock.LockStore;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Acquires the locks of one runtime, and knows those that are held. Thread-safe. */
final class Leases {

    private static final String OWNER_PREFIX = "inlay-";

    private final StoreCalls calls;
    private final TimeSource time;
    private final Set<LockLease> held = ConcurrentHashMap.newKeySet();

    Leases(StoreCalls calls, TimeSource time) {
        this.calls = calls;
        this.time = time;
    }

    /** One attempt, apart from the retries of the resiliency policy. Empty if the lock is held. */
    Mono<HeldLock> tryLock(String store, String resource, Duration lease) {
        return Mono.defer(() -> {
            Acquisition acquisition = new Acquisition(store, resource, lease);
            return calls.call(Operation.TRY_LOCK, store, resource, OWNER_PREFIX, acquisition::attempt)
                    .flatMap(Mono::justOrEmpty)
                    .filter(grant -> acquisition.keep())
                    .map(this::start)
                    .switchIfEmpty(Mono.fromRunnable(acquisition::abandon))
                    .doOnError(error -> acquisition.abandon())
                    .doOnCancel(acquisition::abandon);
        });
    }

    private HeldLock start(Grant grant) {
        LockLease lease = new LockLease(grant, calls, time, held::remove);
        held.add(lease);
        lease.start();
        return lease;
    }

    Mono<Void> releaseAll() {
        return Flux.defer(() -> Flux.fromIterable(List.copyOf(held)))
                .flatMap(LockLease::release)
                .then();
    }

    /** Their holders may still be working, so the locks are left to expire. */
    void close() {
        List.copyOf(held).forEach(lease -> lease.lose("the runtime has stopped"));
    }

    /**
     * An attempt that has failed or was cancelled may have taken the lock, which would block everybody for a lease. So it is undone.
     * Each attempt has an owner of its own, since a late undo would otherwise release what the next attempt has acquired.
     */
    private final class Acquisition {

        private final String store;
        private final String resource;
        private final Duration lease;

        /** Undoes the latest attempt; null once the lock is handed to the caller or abandoned. */
        private final AtomicReference<@Nullable Mono<Void>> undo = new AtomicReference<>(Mono.empty());

        Acquisition(String store, String resource, Duration lease) {
            this.store = store;
            this.resource = resource;
            this.lease = lease;
        }

        Mono<Optional<Grant>> attempt(LockStore locks, String key) {
            String owner = OWNER_PREFIX + RandomIds.uuid();
            // Cached, so that a cancellation does not cut the request short, and the undo cannot overtake it.
            Mono<Optional<Grant>> outcome = Mono.defer(() -> {
                        long sentAt = time.nanoTime();
                        return locks.tryLock(key, owner, lease)
                                .map(token -> new Grant(store, resource, owner, lease, token, sentAt));
                    })
                    .singleOptional()
                    .cache();
            Mono<Void> next = outcome.map(Optional::isPresent)
                    .onErrorReturn(true)
                    .flatMap(mayHold -> mayHold ? locks.unlock(key, owner).then() : Mono.<Void>empty())
                    .onErrorComplete();
            Mono<Void> earlier = undo.getAndUpdate(last -> last == null ? null : next);
            if (earlier == null) {
                return Mono.just(Optional.empty());
            }
            earlier.subscribe();
            return outcome.flatMap(Mono::justOrEmpty)
                    .flatMap(grant -> isCurrent(grant) ? Mono.just(grant) : confirm(locks, key, grant))
                    .singleOptional();
        }

        /** A grant that has taken longer than its lease may have expired, and the lock may have another holder. Empty in that case. */
        private Mono<Grant> confirm(LockStore locks, String key, Grant late) {
            Grant renewed = late.renewedAt(time.nanoTime());
            return locks.renew(key, late.owner(), lease)
                    .filter(isRenewed -> isRenewed && isCurrent(renewed))
                    .map(isRenewed -> renewed);
        }

        private boolean isCurrent(Grant grant) {
            return grant.deadline() - time.nanoTime() > 0;
        }

        boolean keep() {
            return undo.getAndSet(null) != null;
        }

        void abandon() {
            Mono<Void> last = undo.getAndSet(null);
            if (last != null) {
                last.subscribe();
            }
        }
    }
}
