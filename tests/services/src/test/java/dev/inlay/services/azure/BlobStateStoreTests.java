package dev.inlay.services.azure;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.azure.storage.blob.models.BlobItem;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreGet;
import dev.inlay.testkit.state.StateStoreKit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BlobStateStoreTests extends StateStoreKit {

    private final Azurite server = Azurite.shared();
    private final String name = server.newName();

    @Override
    protected StateStore createStore() {
        return Stores.blobs("v2", server.container(name));
    }

    @Override
    protected StateStore createSecondClient() {
        return createStore();
    }

    private StateStore store() {
        return (StateStore) component();
    }

    private List<String> blobNames() {
        return server.containerClient(name).listBlobs().stream()
                .map(BlobItem::getName)
                .toList();
    }

    @Test
    void version_2_names_a_blob_by_the_whole_key_or_by_its_hash() {
        StateStore store = store();
        List.of("shop||a/b %41", "shop||../x", "shop||\t").forEach(key -> Stores.set(store, key, "{\"a\":1}"));

        assertThat(blobNames())
                .containsExactlyInAnyOrder(
                        "shop||a/b %41",
                        "shop||../x", "inlay-sha256/6baec327cc84d17c0baf5dd9f11dace7ac78be40c4d6a350d71c7ee0254a5b57");
        assertThat(server.containerClient(name).getBlobClient("shop||a/b %41").downloadContent())
                .hasToString("{\"a\":1}");
    }

    @Test
    void version_1_drops_the_prefix_and_keeps_keys_with_several_separators_apart() {
        StateStore store = Stores.blobs("v1", server.container(name));
        await(store.init());
        List<String> keys = List.of("shop||order", "plain", "shop||a||1", "shop||a||2", "shop||../x");
        keys.forEach(key -> Stores.set(store, key, key));

        keys.forEach(key -> assertThat(Stores.get(store, key)).isEqualTo(key));
        assertThat(blobNames())
                .hasSize(5)
                .contains("order", "plain", "shop||a||1", "shop||a||2")
                .doesNotContain("../x");
        await(store.close());
    }

    @Test
    void a_star_is_no_etag() {
        Stores.set(store(), "k", "1");

        assertThat(failureOf(store().set(Stores.text("k", "2", "*")))).isInstanceOf(EtagMismatchException.class);
    }

    @Test
    void a_container_that_is_gone_is_an_error_and_no_absent_value() {
        server.containerClient(name).delete();

        assertThat(failureOf(store().get(new StoreGet("k")))).hasMessageContaining("ContainerNotFound");
        assertThat(failureOf(store().ping())).hasMessageContaining("404");
    }

    @Test
    void a_name_with_too_many_segments_or_an_unassigned_character_is_hashed() {
        List.of("a/".repeat(254) + "a", "a\u0081").forEach(key -> Stores.set(store(), key, "1"));

        assertThat(blobNames()).hasSize(2).allMatch(blob -> blob.startsWith("inlay-sha256/"));
    }

    @Test
    void a_store_without_a_version_is_refused() {
        assertThatThrownBy(() -> Stores.blobs("", Map.of("accountName", "shop", "containerName", "state")))
                .hasMessageContaining("the version is missing");
    }
}
