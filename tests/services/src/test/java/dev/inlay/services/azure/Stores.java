package dev.inlay.services.azure;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.azureblobs.internal.BlobStateStoreFactory;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.component.TestManifest;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the tests of both state stores need. */
final class Stores {

    private Stores() {}

    static StateStore blobs(String version, Map<String, String> metadata) {
        ComponentContext first =
                TestManifest.of("state.azure.blobstorage").with(metadata).context();
        return (StateStore) new BlobStateStoreFactory()
                .create(new ComponentContext(
                        first.name(),
                        first.type(),
                        version,
                        first.metadata(),
                        first.app(),
                        first.time(),
                        first.json()));
    }

    static StateStore table(Map<String, String> metadata) {
        return TestManifest.of("state.azure.tablestorage").with(metadata).create(StateStore.class);
    }

    static StoreSet text(String key, String value, @Nullable String etag) {
        return new StoreSet(
                key,
                StateValue.raw(value.getBytes(UTF_8)),
                etag,
                Concurrency.UNSPECIFIED,
                Consistency.UNSPECIFIED,
                null,
                Map.of());
    }

    static void set(StateStore store, String key, String value) {
        await(store.set(text(key, value, null)));
    }

    static String get(StateStore store, String key) {
        return new String(result(store.get(new StoreGet(key))).value().bytes(), UTF_8);
    }
}
