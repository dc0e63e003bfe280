package dev.inlay.internal.lock;

import dev.inlay.error.InlayException;
import dev.inlay.error.LockError;
import dev.inlay.lock.HeldLock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The locks that protect the changes of one transaction. A lock that its holder releases is kept until the transaction ends, because
 * the next holder would not see those changes before. Thread-safe.
 */
public final class TransactionLocks {

    private record Key(String store, String resource) {}

    private final Set<HeldLock> all = new HashSet<>();
    private final Map<Key, HeldLock> kept = new HashMap<>();
    private boolean hasEnded;

    /** Notes a lock that was acquired in the transaction. */
    public synchronized void add(HeldLock lock) {
        all.add(lock);
    }

    /** Takes over a lock that its holder has released. False if the transaction has ended. */
    public synchronized boolean keep(String store, HeldLock lock) {
        if (!hasEnded) {
            all.add(lock);
            kept.put(new Key(store, lock.resource()), lock);
        }
        return !hasEnded;
    }

    /** Hands a kept lock out again, for which the transaction would otherwise wait itself. Null if there is none. */
    public synchronized @Nullable HeldLock takeBack(String store, String resource) {
        HeldLock lock = kept.remove(new Key(store, resource));
        return lock != null && lock.isHeld() ? lock : null;
    }

    /** @throws InlayException if a lock was lost, so that another holder may have overlapped with the transaction */
    public synchronized void checkHeld() {
        for (HeldLock lock : all) {
            if (!lock.isHeld()) {
                throw InlayException.of(LockError.LOST, lock.resource());
            }
        }
    }

    /** Releases the kept locks. Those that their holders have not released stay. */
    public Mono<Void> end() {
        return Flux.defer(() -> Flux.fromIterable(close()))
                .flatMap(HeldLock::release)
                .then();
    }

    private synchronized List<HeldLock> close() {
        hasEnded = true;
        List<HeldLock> due = List.copyOf(kept.values());
        kept.clear();
        return due;
    }
}
