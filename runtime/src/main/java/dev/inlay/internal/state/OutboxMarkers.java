package dev.inlay.internal.state;

import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import reactor.core.publisher.Mono;

/**
 * The keys by which a state store remembers which transactions were committed. Each event has one, which is written in the
 * same transaction and deleted when the event is published. As in Dapr, these keys have no prefix.
 *
 * <p>If a transaction is rejected, the keys of its events get an empty value. For Dapr, they are still missing.
 */
record OutboxMarkers(ComponentLookup components, String store) {

    private static final String PREFIX = "outbox-";
    private static final StateValue COMMITTED = StateValue.json("0".getBytes(StandardCharsets.UTF_8));
    private static final StateValue REJECTED = StateValue.raw(new byte[0]);

    /** Longer than an event is kept whose transaction is not found. */
    private static final Duration REJECTED_FOR = Duration.ofHours(2);

    static String newKey() {
        return PREFIX + RandomIds.uuid();
    }

    /** Whether this can be the key of an event. Events come from a broker, and must not delete other keys. */
    static boolean isKey(String id) {
        return id.startsWith(PREFIX);
    }

    static StoreSet committed(String key) {
        return new StoreSet(key, COMMITTED);
    }

    /** Whether the transaction of an event was committed, and not rejected; empty as long as this is not known. */
    Mono<Boolean> isCommitted(String key) {
        return ready().flatMap(ready -> ready.get(new StoreGet(key)))
                .map(found -> found.value().bytes().length > 0);
    }

    Mono<Void> reject(String key) {
        return ready().flatMap(ready -> {
            Duration ttl = ready.features().contains(StateFeature.TTL) ? REJECTED_FOR : null;
            return ready.set(
                    new StoreSet(key, REJECTED, null, Concurrency.UNSPECIFIED, Consistency.UNSPECIFIED, ttl, Map.of()));
        });
    }

    Mono<Void> delete(String key) {
        return ready().flatMap(ready -> ready.delete(new StoreDelete(key)));
    }

    /** Without encryption and key prefix. */
    private Mono<StateStore> ready() {
        return Mono.defer(() -> {
            ComponentHandle<StateStore> handle = components.find(StateStore.class, store);
            return handle == null ? Mono.error(components.notFoundError(StateStore.class, store)) : handle.whenReady();
        });
    }
}
