package dev.inlay.component.postgres;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.sql.ConnectionPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** Gives the components of one runtime that connect in the same way the same pool, which is closed with the last of them. Thread-safe. */
final class SharedPools {

    /** Guarded by itself. By identity, because two runtimes in one JVM may have equal ones, and must not wait for each other. */
    private static final Map<AppIdentity, Map<Key, Shared>> BY_RUNTIME = new IdentityHashMap<>();

    /** @param settings by their names in libpq */
    record Key(Map<String, String> settings, int size, Duration maxIdleTime, boolean isCaching) {

        /** The settings contain the password. */
        @Override
        public String toString() {
            return "the key of a pool";
        }
    }

    /**
     * One component's use of a pool.
     *
     * @param isOneWaiting whether a connection of the pool waits for a lock; see {@link LockWaits}
     * @param isStarted set by a component that is initialized. One that is created for validation is neither initialized nor closed
     * @param release ends it; idempotent
     */
    record Share(
            PostgresConnector connector,
            ConnectionPool pool,
            AtomicBoolean isOneWaiting,
            AtomicBoolean isStarted,
            Mono<Void> release) {

        /** Of a pool that nobody else uses. */
        static Share exclusive(PostgresConnector connector, ConnectionPool pool) {
            return new Share(connector, pool, new AtomicBoolean(), new AtomicBoolean(), pool.close());
        }
    }

    private static final class Shared {

        final Share whole;

        /** The {@link Share#isStarted} of each user. */
        final List<AtomicBoolean> users = new ArrayList<>();

        Shared(Share whole) {
            this.whole = whole;
        }
    }

    private SharedPools() {}

    static Share acquire(AppIdentity runtime, Key key, Supplier<Share> create) {
        // Not under the lock: it may read files, or fail. An unused pool has neither threads nor connections.
        Share fresh = create.get();
        AtomicBoolean user = fresh.isStarted();
        Shared shared;
        synchronized (BY_RUNTIME) {
            shared = BY_RUNTIME
                    .computeIfAbsent(runtime, first -> new HashMap<>())
                    .computeIfAbsent(key, first -> new Shared(fresh));
            shared.users.add(user);
        }
        Mono<Void> release = Mono.defer(() -> leave(runtime, key, shared, user));
        return new Share(
                shared.whole.connector(), shared.whole.pool(), shared.whole.isOneWaiting(), user, release.cache());
    }

    /** A pool whose remaining users have not started loses its connections, but stays usable: one of them may be about to start. */
    private static Mono<Void> leave(AppIdentity runtime, Key key, Shared shared, AtomicBoolean user) {
        synchronized (BY_RUNTIME) {
            shared.users.remove(user);
            if (shared.users.stream().anyMatch(AtomicBoolean::get)) {
                return Mono.empty();
            }
            Map<Key, Shared> pools = BY_RUNTIME.get(runtime);
            if (pools != null && pools.remove(key, shared) && pools.isEmpty()) {
                BY_RUNTIME.remove(runtime);
            }
            return shared.users.isEmpty()
                    ? shared.whole.release()
                    : shared.whole.pool().evictAll();
        }
    }
}
