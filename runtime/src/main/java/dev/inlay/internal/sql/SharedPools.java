package dev.inlay.internal.sql;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * Gives the components of one runtime that connect in the same way the same pool, which is closed with the last of them. Thread-safe.
 *
 * @param <K> the settings that decide whether components connect in the same way
 * @param <T> what the users of a pool share beside it
 */
public final class SharedPools<K, T> {

    /** Guarded by itself. By identity, because two runtimes in one JVM may have equal ones, and must not wait for each other. */
    private final IdentityHashMap<Object, Map<K, Shared<T>>> byRuntime = new IdentityHashMap<>();

    /**
     * One component's use of a pool.
     *
     * @param isStarted set by a component that is initialized. One that is created for validation is neither initialized nor closed
     * @param release ends it; idempotent
     */
    public record Share<T>(T context, ConnectionPool pool, AtomicBoolean isStarted, Mono<Void> release) {

        /** Of a pool that nobody else uses. */
        public static <T> Share<T> exclusive(T context, ConnectionPool pool) {
            return new Share<>(context, pool, new AtomicBoolean(), pool.close());
        }
    }

    private static final class Shared<T> {

        final Share<T> whole;

        /** The {@link Share#isStarted} of each user. */
        final List<AtomicBoolean> users = new ArrayList<>();

        Shared(Share<T> whole) {
            this.whole = whole;
        }
    }

    /** @param runtime the identity of the runtime's application */
    public Share<T> acquire(Object runtime, K key, Supplier<Share<T>> create) {
        // Not under the lock: it may read files, or fail. An unused pool has neither threads nor connections.
        Share<T> fresh = create.get();
        AtomicBoolean user = fresh.isStarted();
        Shared<T> shared;
        synchronized (byRuntime) {
            shared = byRuntime
                    .computeIfAbsent(runtime, first -> new HashMap<>())
                    .computeIfAbsent(key, first -> new Shared<>(fresh));
            shared.users.add(user);
        }
        Mono<Void> release = Mono.defer(() -> leave(runtime, key, shared, user));
        return new Share<>(shared.whole.context(), shared.whole.pool(), user, release.cache());
    }

    /** A pool whose remaining users have not started loses its connections, but stays usable: one of them may be about to start. */
    private Mono<Void> leave(Object runtime, K key, Shared<T> shared, AtomicBoolean user) {
        synchronized (byRuntime) {
            shared.users.remove(user);
            if (shared.users.stream().anyMatch(AtomicBoolean::get)) {
                return Mono.empty();
            }
            Map<K, Shared<T>> pools = byRuntime.get(runtime);
            if (pools != null && pools.remove(key, shared) && pools.isEmpty()) {
                byRuntime.remove(runtime);
            }
            return shared.users.isEmpty()
                    ? shared.whole.release()
                    : shared.whole.pool().evictAll();
        }
    }
}
