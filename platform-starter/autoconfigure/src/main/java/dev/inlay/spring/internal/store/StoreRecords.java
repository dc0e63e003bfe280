package dev.inlay.spring.internal.store;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.time.Duration;
import java.util.List;

/** The lists of names in which the state store for actors remembers how applications have started. They are never encrypted. */
record StoreRecords(StateStore store, AppIdentity app) {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    String key(String name) {
        return InternalActorTypes.PREFIX + "applications||" + app.namespaceOrDefault() + "/" + name;
    }

    List<String> read(String name) {
        StoredValue stored = store.get(new StoreGet(key(name))).block(TIMEOUT);
        String[] names = stored == null
                ? null
                : JsonCodec.standard().decode(stored.value().bytes(), String[].class);
        return names == null ? List.of() : List.of(names);
    }

    void write(String name, List<String> names) {
        store.set(new StoreSet(key(name), StateValue.json(JsonCodec.standard().encode(names))))
                .block(TIMEOUT);
    }
}
