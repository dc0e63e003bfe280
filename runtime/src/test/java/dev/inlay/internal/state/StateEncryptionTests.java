package dev.inlay.internal.state;

import static dev.inlay.internal.state.StateFixture.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.MetadataField;
import dev.inlay.component.MetadataItem;
import dev.inlay.component.ResourceSource;
import dev.inlay.error.StateError;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.state.BulkStateException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateEntry;
import dev.inlay.state.StateOperation;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Values are encrypted in Dapr's format if the manifest of a store has an encryption key. */
class StateEncryptionTests implements ComponentFactory {

    private static final String KEY = "000102030405060708090a0b0c0d0e0f";
    private static final String OTHER_KEY = "f0e0d0c0b0a090807060504030201000f0e0d0c0b0a090807060504030201000";

    /** Written by daprd 1.18.3 with {@link #KEY} in the secret state-key. */
    private static final String FROM_DAPRD = "aYCe29iDK69S6PdaZpJ9/wXV1Eh1G/+n50SWTQpw1hOqSw==||state-key";

    private final ScriptedStore store = new ScriptedStore();

    @Test
    void values_encrypted_by_daprd_can_be_read() {
        StateClient client = client(primary("state-key", KEY));
        keep("text", FROM_DAPRD);
        assertThat(client.get("text", String.class).block(LIMIT)).isEqualTo("value1");
        assertThat(client.get("text", byte[].class).block(LIMIT)).isEqualTo("value1".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void all_operations_encrypt_and_decrypt() {
        StateClient client = client(primary("state-key", KEY));
        client.save("one", Map.of("orderId", 42)).block(LIMIT);
        client.saveAll(Map.of("two", "text")).block(LIMIT);
        client.transaction(List.of(StateOperation.upsert("three", 3))).block(LIMIT);
        assertThat(store.values.keySet()).containsExactlyInAnyOrder("app||one", "app||two");
        store.values
                .values()
                .forEach(stored -> assertThat(new String(stored.value().bytes(), StandardCharsets.UTF_8))
                        .matches("[A-Za-z0-9+/=]{40,}\\|\\|state-key"));
        StoreSet inTransaction = (StoreSet) ((List<?>) store.requests.get(store.requests.size() - 1)).get(0);
        assertThat(new String(inTransaction.value().bytes(), StandardCharsets.UTF_8))
                .endsWith("||state-key");

        assertThat(client.get("one", new TypeRef<Map<String, Integer>>() {}).block(LIMIT))
                .isEqualTo(Map.of("orderId", 42));
        assertThat(client.getAll(List.of("two"), TypeRef.of(String.class)).blockLast(LIMIT))
                .extracting(StateEntry::value)
                .isEqualTo("text");
    }

    @Test
    void equal_values_have_different_ciphertexts() {
        StateClient client = client(primary("state-key", KEY));
        client.saveAll(Map.of("a", 1, "b", 1)).block(LIMIT);
        assertThat(store.values.values().stream()
                        .map(stored -> new String(stored.value().bytes(), StandardCharsets.UTF_8)))
                .doesNotHaveDuplicates();
    }

    @Test
    void the_secondary_key_decrypts_older_values() {
        StateClient client = client(
                primary("new-key", OTHER_KEY), new MetadataItem.Secret("secondaryEncryptionKey", KEY, "state-key"));
        keep("old", FROM_DAPRD);
        assertThat(client.get("old", String.class).block(LIMIT)).isEqualTo("value1");
        client.save("old", "value2").block(LIMIT);
        assertThat(client.get("old", String.class).block(LIMIT)).isEqualTo("value2");
        assertThat(store.values.get("app||old"))
                .extracting(stored -> new String(stored.value().bytes(), StandardCharsets.UTF_8), STRING)
                .endsWith("||new-key");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "in the clear",
                "||state-key",
                "c2hvcnQ=||state-key",
                "aYCe29iDK69S6PdaZpJ9/wXV1Eh1G/+n50SWTQpw1hOqSw==||unknown",
                "AAAA29iDK69S6PdaZpJ9/wXV1Eh1G/+n50SWTQpw1hOqSw==||state-key"
            })
    void each_value_that_cannot_be_decrypted_is_reported_separately(String kept) {
        StateClient client = client(primary("state-key", KEY));
        keep("bad", kept);
        assertThatExceptionOfType(StateStoreException.class)
                .isThrownBy(() -> client.get("bad", String.class).block(LIMIT))
                .withMessageContaining("bad")
                .withMessageContaining("decrypted")
                .satisfies(error -> assertThat(error.code()).isEqualTo(StateError.GET));
        client.save("good", "text").block(LIMIT);
        assertThatExceptionOfType(BulkStateException.class)
                .isThrownBy(() -> client.getAll(List.of("bad", "good"), TypeRef.of(String.class))
                        .blockLast(LIMIT))
                .satisfies(error -> assertThat(error.failures()).containsOnlyKeys("bad"));
    }

    @Test
    void encrypted_stores_do_not_support_queries() {
        assertThatExceptionOfType(StateStoreException.class)
                .isThrownBy(() -> client(primary("state-key", KEY))
                        .query(new StateQuery(null, List.of(), 0, null, Map.of()), TypeRef.of(String.class))
                        .block(LIMIT))
                .withMessage("could not query the state store 'statestore': cannot query encrypted store");
    }

    @Test
    void encryptedStoresDoNotCheckValues() {
        ValueCipher cipher = ValueCipher.of(
                Objects.requireNonNull(registry(primary("state-key", KEY)).find(StateStore.class, "statestore"))
                        .context());
        StateStore encrypting = new EncryptingStateStore(store, Objects.requireNonNull(cipher), TimeSource.system());
        assertThat(encrypting.checksValues()).isFalse();
        StateValue value = StateValue.raw(new byte[1]);
        assertThatExceptionOfType(UnsupportedOperationException.class)
                .isThrownBy(() -> encrypting
                        .transact(List.of(new StoreSet("app||k", value)), List.of(new ExpectedValue("app||k", value)))
                        .block(LIMIT));
        assertThat(store.requests).isEmpty();
    }

    @Test
    void an_invalid_key_fails_the_start() {
        assertThatExceptionOfType(InvalidManifestException.class)
                .isThrownBy(() -> client(primary("state-key", "0123456789")))
                .withMessageContaining("primaryEncryptionKey")
                .withMessageContaining("32, 48 or 64 hexadecimal digits")
                .satisfies(error -> assertThat(error.getMessage()).doesNotContain("0123456789"));
        assertThatExceptionOfType(InvalidManifestException.class)
                .isThrownBy(() -> client(new MetadataItem.Value("primaryEncryptionKey", KEY)))
                .withMessageContaining("primaryEncryptionKey")
                .withMessageContaining("secretKeyRef");
        assertThatExceptionOfType(InvalidManifestException.class)
                .isThrownBy(() -> client(new MetadataItem.Secret("secondaryEncryptionKey", KEY, "state-key")))
                .withMessageContaining("nothing would be encrypted");
    }

    @Test
    void an_empty_key_fails_the_start_instead_of_disabling_encryption() {
        assertThatExceptionOfType(InvalidManifestException.class)
                .isThrownBy(() -> client(primary("state-key", "")))
                .withMessageContaining("primaryEncryptionKey")
                .withMessageContaining("has no value (expected: 32, 48 or 64 hexadecimal digits");
    }

    private static MetadataItem primary(String secret, String key) {
        return new MetadataItem.Secret("primaryEncryptionKey", key, secret);
    }

    private void keep(String key, String value) {
        store.values.put("app||" + key, new StoredValue(StateValue.raw(value.getBytes(StandardCharsets.UTF_8)), "1"));
    }

    private StateClient client(MetadataItem... metadata) {
        return StateClients.of(
                registry(metadata), "statestore", ResiliencyPolicies.none(), Telemetry.none(), JsonCodec.standard());
    }

    private ComponentRegistry registry(MetadataItem... metadata) {
        ComponentManifest manifest = new ComponentManifest(
                "statestore",
                "",
                "state.scripted",
                "v1",
                List.of(metadata),
                "",
                List.of(),
                false,
                ComponentManifest.DEFAULT_INIT_TIMEOUT,
                ResourceSource.of("statestore.yaml"));
        ComponentRegistry registry = ComponentRegistry.builder(
                        new AppIdentity("app", ""), TimeSource.system(), JsonCodec.standard())
                .categoryFields(new StateBlock("statestore").componentFields())
                .factories(List.of(this))
                .manifests(List.of(manifest))
                .build();
        registry.start().block(LIMIT);
        return registry;
    }

    @Override
    public String type() {
        return "state.scripted";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of();
    }

    @Override
    public Component create(ComponentContext context) {
        return store;
    }
}
