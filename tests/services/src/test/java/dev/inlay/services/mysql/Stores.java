package dev.inlay.services.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Creates stores, and closes them after the test. */
final class Stores implements AfterEachCallback {

    private final List<StateStore> created = new ArrayList<>();

    StateStore create(TestManifest manifest) {
        StateStore store = manifest.create(StateStore.class);
        created.add(store);
        return store;
    }

    StateStore open(TestManifest manifest) {
        StateStore store = create(manifest);
        Calls.await(store.init());
        return store;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        created.forEach(store -> Calls.await(store.close()));
    }

    static StoreSet write(String key, String json) {
        return write(key, json, null, Concurrency.UNSPECIFIED, null);
    }

    static StoreSet write(
            String key, String json, @Nullable String etag, Concurrency concurrency, @Nullable Duration ttl) {
        return new StoreSet(
                key, StateValue.json(json.getBytes(UTF_8)), etag, concurrency, Consistency.UNSPECIFIED, ttl, Map.of());
    }

    static StoredValue stored(StateStore store, String key) {
        return Calls.result(store.get(new StoreGet(key)));
    }

    static @Nullable String read(StateStore store, String key) {
        StoredValue stored = Calls.await(store.get(new StoreGet(key)));
        return stored == null ? null : new String(stored.value().bytes(), UTF_8);
    }
}
