package dev.inlay.component.postgres.internal;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import reactor.core.publisher.Mono;

/** Queues the writes of keys that have been found locked, so that only the first write of each asks the server. Thread-safe. */
final class LockedKeys {

    /** Guarded by this. */
    private final Map<String, Waiters> byKey = new HashMap<>();

    private static final class Waiters {

        final Limiter turns = new Limiter("a locked key", 1, QueueLimit.STANDARD);
        /** Those of the first write, of which at least one is locked. */
        final List<String> keys = new ArrayList<>();

        int count;
    }

    synchronized boolean containsAny(Collection<String> keys) {
        return !byKey.isEmpty() && keys.stream().anyMatch(byKey::containsKey);
    }

    /** Runs the write after those that wait for one of its keys. */
    Mono<Void> inTurn(Collection<String> keys, long bytes, Mono<Void> write) {
        return Mono.using(() -> join(keys), waiters -> waiters.turns.run(bytes, write), this::leave);
    }

    private synchronized Waiters join(Collection<String> keys) {
        Waiters waiters = keys.stream()
                .map(byKey::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseGet(Waiters::new);
        if (waiters.count++ == 0) {
            waiters.keys.addAll(keys);
            keys.forEach(key -> byKey.put(key, waiters));
        }
        return waiters;
    }

    private synchronized void leave(Waiters waiters) {
        if (--waiters.count == 0) {
            waiters.keys.forEach(byKey::remove);
        }
    }
}
