package dev.inlay.component.local.internal.lock;

import dev.inlay.lock.LockStore;
import dev.inlay.lock.UnlockStatus;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Locks in a map. */
public final class InMemoryLockStore implements LockStore {

    private static final int MIN_SWEEP_SIZE = 64;

    private final TimeSource time;
    private final Map<String, Holder> locks = new HashMap<>();
    private long lastToken;
    private int sweepSize = MIN_SWEEP_SIZE;

    private record Holder(String owner, long since, Duration expiry) {}

    InMemoryLockStore(TimeSource time) {
        this.time = time;
    }

    @Override
    public Mono<Long> tryLock(String key, String owner, Duration expiry) {
        return Mono.defer(() -> Mono.justOrEmpty(acquire(key, owner, expiry)));
    }

    private synchronized @Nullable Long acquire(String key, String owner, Duration expiry) {
        if (ownerOf(key) != null) {
            return null;
        }
        if (locks.size() >= sweepSize) {
            locks.values().removeIf(this::hasExpired);
            sweepSize = Math.max(MIN_SWEEP_SIZE, 2 * locks.size());
        }
        locks.put(key, new Holder(owner, time.nanoTime(), expiry));
        lastToken = Math.max(
                lastToken + 1, TimeUnit.MILLISECONDS.toMicros(time.now().toEpochMilli()));
        return lastToken;
    }

    @Override
    public Mono<Boolean> renew(String key, String owner, Duration expiry) {
        return Mono.fromSupplier(() -> extend(key, owner, expiry));
    }

    private synchronized boolean extend(String key, String owner, Duration expiry) {
        boolean isOwner = owner.equals(ownerOf(key));
        if (isOwner) {
            locks.put(key, new Holder(owner, time.nanoTime(), expiry));
        }
        return isOwner;
    }

    @Override
    public Mono<UnlockStatus> unlock(String key, String owner) {
        return Mono.fromSupplier(() -> release(key, owner));
    }

    private synchronized UnlockStatus release(String key, String owner) {
        String holder = ownerOf(key);
        if (!owner.equals(holder)) {
            return holder == null ? UnlockStatus.LOCK_DOES_NOT_EXIST : UnlockStatus.LOCK_BELONGS_TO_OTHERS;
        }
        locks.remove(key);
        return UnlockStatus.SUCCESS;
    }

    /** Drops all locks, between two tests. */
    public synchronized void clear() {
        locks.clear();
    }

    private @Nullable String ownerOf(String key) {
        Holder holder = locks.get(key);
        return holder == null || hasExpired(holder) ? null : holder.owner();
    }

    private boolean hasExpired(Holder holder) {
        return time.since(holder.since()).compareTo(holder.expiry()) >= 0;
    }
}
