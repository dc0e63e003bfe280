package dev.inlay.state;

import dev.inlay.annotation.InternalApi;
import dev.inlay.block.ComponentSettings;
import dev.inlay.component.ComponentHandle;
import dev.inlay.component.ComponentLookup;
import dev.inlay.peer.internal.ActorCallEncoding;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Finds the state store for actors: the one whose metadata contain {@code actorStateStore: "true"}, otherwise the fallback.
 * Looked up for each use, because components can change at runtime. Thread-safe.
 */
@InternalApi
public final class ActorStore {

    private static final String FIELD = "actorStateStore";

    private final ComponentLookup components;
    private final @Nullable String fallback;

    /** @param fallback the component name of the store if no manifest names one; null for none */
    public ActorStore(ComponentLookup components, @Nullable String fallback) {
        this.components = components;
        this.fallback = fallback;
    }

    /** The store, which may not be ready; null if there is none. */
    public @Nullable ComponentHandle<StateStore> find() {
        for (ComponentHandle<StateStore> store : components.all(StateStore.class)) {
            if (store.context().metadata().flag(FIELD)) {
                return store;
            }
        }
        return fallback == null ? null : components.find(StateStore.class, fallback);
    }

    /** The cipher for calls of actors that pass through a database. Waits only for a store that has a key and is not ready. */
    public Mono<ActorCallEncoding.Cipher> callCipher() {
        ComponentSettings<ActorCallEncoding.Cipher> ciphers = new ComponentSettings<>(
                context -> new ActorCallCipher(ValueCipher.of(context), ValueCipher.coversActors(context)));
        return Mono.defer(() -> {
            ComponentHandle<StateStore> store = find();
            return store == null || !ValueCipher.isConfigured(store.context())
                    ? Mono.just(ActorCallCipher.NONE)
                    : store.whenReady().map(ready -> ciphers.of(store.context()));
        });
    }
}
