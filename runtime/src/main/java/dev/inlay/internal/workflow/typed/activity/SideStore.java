package dev.inlay.internal.workflow.typed.activity;

import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.call.HintStore;
import dev.inlay.internal.state.ActorStateAccess;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/**
 * Keeps values of one kind about activities, steps and other background work in the state store for actors. They are beside the history, which would grow with each
 * change. They are only hints, so writes have no fence. Thread-safe.
 *
 * @param kind the last part of the keys
 */
public record SideStore(ActorStateAccess store, String keyPrefix, String kind, Duration ttl) implements HintStore {

    static SideStore of(BlockContext context, String kind, Duration ttl) {
        return of(context, context.telemetry(), kind, ttl);
    }

    /** Without meters and spans, which would show state operations for an application that has no state. */
    public static SideStore unobserved(BlockContext context, String kind, Duration ttl) {
        return of(context, Telemetry.none(), kind, ttl);
    }

    private static SideStore of(BlockContext context, Telemetry telemetry, String kind, Duration ttl) {
        String app = context.app().appId();
        return new SideStore(
                new ActorStateAccess(
                        new ActorStore(context.components(), context.actors().defaultStore()),
                        context.components(),
                        context.policies(),
                        telemetry),
                app + "||dapr.internal." + context.app().namespaceOrDefault() + "." + app + ".activity||",
                kind,
                ttl);
    }

    private String key(String id) {
        return keyPrefix + id + "||" + kind;
    }

    @Override
    public Mono<byte[]> read(String id) {
        String key = key(id);
        return store.get(List.of(new StoreGet(key)))
                .mapNotNull(found -> found.get(key))
                .map(stored -> stored.value().bytes());
    }

    @Override
    public Mono<Void> write(String id, byte[] value) {
        Map<String, String> expiry = Map.of("ttlInSeconds", Long.toString(ttl.toSeconds()));
        return store.transact(
                1,
                component -> component.set(ActorStateAccess.set(
                        key(id),
                        StateValue.raw(value),
                        null,
                        component.features().contains(StateFeature.TTL) ? expiry : Map.of())));
    }

    @Override
    public Mono<Void> delete(String id) {
        return store.transact(1, component -> component.delete(ActorStateAccess.delete(key(id), null, Map.of())));
    }
}
