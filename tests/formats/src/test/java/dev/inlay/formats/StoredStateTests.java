package dev.inlay.formats;

import static dev.inlay.formats.LoadedStore.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.InlayRuntime;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataItem;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.state.RawStateClient;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateEntry;
import dev.inlay.state.StateOptions;
import dev.inlay.state.StoreGet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("NullAway.Init")
class StoredStateTests {

    private static final String BEFORE_EXPIRY = "2026-12-26T12:00:00Z";

    @TempDir
    Path folder;

    record Order(String product, int count) {}

    @ParameterizedTest
    @CsvSource({
        "002a84f9/state.sql, 1d69d107-d02d-4388-8dc1-ef97b8a0144e",
        "002a84f9/state.redis, 2",
        "9b05492e/state.redis, 12216913969002"
    })
    void stateOpensWithItsValuesAndEtags(String fixture, String etag) throws Exception {
        try (LoadedStore store = new LoadedStore(fixture, folder, BEFORE_EXPIRY)) {
            InlayRuntime runtime = store.start(store.manifest());
            assertAllValues(runtime);
            BlockingStateClient state = runtime.state().store("store").blocking();

            assertThat(state.entry("order", Order.class).map(StateEntry::etag)).contains(etag);
            assertThatThrownBy(() -> state.save("claim", 8, StateOptions.ifAbsent()))
                    .isInstanceOf(EtagMismatchException.class);
            state.save("order", "next", StateOptions.ifMatch(etag));
            assertThatThrownBy(() -> state.save("order", "late", StateOptions.ifMatch(etag)))
                    .isInstanceOf(EtagMismatchException.class);
        }
    }

    @Test
    void aValueInSqliteKeepsItsTypeAndItsExpiry() throws Exception {
        try (LoadedStore store = new LoadedStore("002a84f9/state.sql", folder, BEFORE_EXPIRY)) {
            assertThat(store.get("shop||session").expiresAt()).isEqualTo(Instant.parse("2026-12-26T22:13:48Z"));
            assertThat(store.get("shop||session").value().json()).isTrue();
            assertThat(store.get("shop||picture").expiresAt()).isNull();
            assertThat(store.get("shop||picture").value().json()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"9b05492e/encrypted.sql", "9b05492e/encrypted.redis"})
    void encryptedValuesOpenWithTheirKey(String fixture) throws Exception {
        Path secrets =
                Files.writeString(folder.resolve("secrets"), "{\"key-2026\": \"000102030405060708090a0b0c0d0e0f\"}");
        try (LoadedStore store = new LoadedStore(fixture, folder, BEFORE_EXPIRY)) {
            InlayRuntime runtime = store.start(
                    ComponentManifest.of(
                            "secrets",
                            "secretstores.local.file",
                            "v1",
                            Map.of("secretsFile", secrets.toString()),
                            ResourceSource.of("test")),
                    store.manifest()
                            .withSecret(
                                    "secrets",
                                    new MetadataItem.SecretKeyRef("primaryEncryptionKey", "key-2026", "key-2026")));

            assertThat(store.text("shop||order")).endsWith("||key-2026");
            assertAllValues(runtime);
        }
    }

    private static void assertAllValues(InlayRuntime runtime) {
        BlockingStateClient state = runtime.state().store("store").blocking();
        assertThat(state.get("order", Order.class)).contains(new Order("Grüntee", 3));
        assertThat(state.get("session", String.class)).contains("ann");
        assertThat(state.get("claim", Integer.class)).contains(7);
        assertThat(state.get("stock", int[].class).orElseThrow()).containsExactly(1, 2);
        RawStateClient raw = runtime.client(RawStateClient.class).store("store");
        assertThat(Objects.requireNonNull(raw.get(new StoreGet("picture")).block(LIMIT))
                        .value()
                        .bytes())
                .containsExactly(0, -1, 't', 'e', 'a');
    }
}
