package dev.inlay.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.inlay.codec.TypeRef;
import dev.inlay.error.StateError;
import dev.inlay.internal.state.ScriptedStore;
import dev.inlay.internal.state.StateFixture;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

class StateClientTests {

    private static final TypeRef<Integer> INTEGER = TypeRef.of(Integer.class);

    private final StateFixture fixture = new StateFixture();
    private final StateClient client = fixture.client;
    private final ScriptedStore store = fixture.store;

    record Order(int orderId, String item) {}

    @Test
    void typed_values_are_stored_as_json() {
        Order order = new Order(42, "käse");
        run(client.save("order", order));
        StoreSet written = (StoreSet) store.requests.get(0);
        assertThat(new String(written.value().bytes(), StandardCharsets.UTF_8))
                .isEqualTo("{\"orderId\":42,\"item\":\"käse\"}");
        assertThat(written.value().json()).isTrue();
        StepVerifier.create(client.get("order", Order.class))
                .expectNext(order)
                .expectComplete()
                .verify(StateFixture.LIMIT);
    }

    @Test
    void bytes_are_stored_unchanged() {
        byte[] bytes = {0, 1, -1};
        run(client.save("raw", bytes));
        assertThat(((StoreSet) store.requests.get(0)).value()).isEqualTo(StateValue.raw(bytes));
        assertThat(client.get("raw", byte[].class).block(StateFixture.LIMIT)).isEqualTo(bytes);
    }

    @Test
    void an_entry_has_the_key_without_prefix_and_the_etag() {
        run(client.save("order", 1));
        StateEntry<Integer> entry =
                Objects.requireNonNull(client.entry("order", Integer.class).block(StateFixture.LIMIT));
        assertThat(entry).isEqualTo(new StateEntry<>("order", 1, "etag-of-app||order", null, Map.of()));
    }

    @Test
    void entries_distinguish_a_missing_key_from_a_json_null() {
        store.values.put("app||null", new StoredValue(StateValue.json("null".getBytes(StandardCharsets.UTF_8)), "1"));
        StepVerifier.create(client.get("null", Integer.class)).expectComplete().verify(StateFixture.LIMIT);
        StepVerifier.create(client.entry("null", Integer.class))
                .expectNextMatches(entry -> entry.value() == null)
                .expectComplete()
                .verify(StateFixture.LIMIT);
        StepVerifier.create(client.entry("missing", Integer.class))
                .expectComplete()
                .verify(StateFixture.LIMIT);
    }

    @ParameterizedTest
    @CsvSource({
        "appid, app||k",
        "AppId, app||k",
        "namespace, ns.app||k",
        "name, statestore||k",
        "none, k",
        "shared, shared||k"
    })
    void keys_get_the_prefix_of_the_store(String strategy, String expected) {
        StateFixture prefixed = StateFixture.withPrefix(strategy);
        run(prefixed.client.save("k", 1));
        assertThat(prefixed.store.values).containsOnlyKeys(expected);
        assertThat(prefixed.client.getAll(List.of("k"), INTEGER).blockLast(StateFixture.LIMIT))
                .extracting(StateEntry::key)
                .isEqualTo("k");
        run(prefixed.client.delete("k"));
        assertThat(prefixed.store.values).isEmpty();
    }

    @Test
    void a_store_that_is_added_later_is_found() {
        StateClient other = client.store("other");
        assertThat(failureOf(other.save("k", 1)).code()).isEqualTo(StateError.STORE_NOT_FOUND);
        ScriptedStore late = new ScriptedStore();
        fixture.add("other", late, Map.of());
        run(other.save("k", 1));
        assertThat(late.values).containsOnlyKeys("app||k");
        assertThat(client.store("other").storeName()).isEqualTo("other");
    }

    @Test
    void a_reloaded_store_uses_its_new_prefix() {
        run(client.save("k", 1));
        fixture.add("statestore", store, Map.of("keyPrefix", "none"));
        run(client.save("k", 2));
        assertThat(store.values).containsOnlyKeys("app||k", "k");
    }

    @Test
    void calls_wait_until_the_store_is_ready() {
        fixture.handle().ready = false;
        StepVerifier.create(client.save("k", 1))
                .expectSubscription()
                .then(() -> assertThat(store.requests).isEmpty())
                .then(() -> fixture.handle().late.tryEmitValue(store).orThrow())
                .expectComplete()
                .verify(StateFixture.LIMIT);
        assertThat(store.values).containsOnlyKeys("app||k");
    }

    @Test
    void options_are_passed_to_the_store() {
        run(client.save(
                "k",
                1,
                StateOptions.ifMatch("7")
                        .withConsistency(Consistency.STRONG)
                        .withTtl(Duration.ofSeconds(5))
                        .withMetadata(Map.of("a", "b"))));
        run(client.delete("k", StateOptions.ifMatch("8")));
        StoreSet set = (StoreSet) store.requests.get(0);
        assertThat(set.etag()).isEqualTo("7");
        assertThat(set.concurrency()).isEqualTo(Concurrency.FIRST_WRITE);
        assertThat(set.consistency()).isEqualTo(Consistency.STRONG);
        assertThat(set.ttl()).isEqualTo(Duration.ofSeconds(5));
        assertThat(set.metadata()).containsEntry("a", "b");
        assertThat(((StoreDelete) store.requests.get(1)).etag()).isEqualTo("8");
    }

    @ParameterizedTest
    @CsvSource({"60, PT60S", "1, PT1S", "0, PT0S", "-1, PT0S"})
    void the_ttl_can_be_in_the_metadata(String text, Duration expected) {
        run(client.save("k", 1, StateOptions.DEFAULT.withMetadata(Map.of("ttlInSeconds", text))));
        assertThat(((StoreSet) store.requests.get(0)).ttl()).isEqualTo(expected);
    }

    @Test
    void fractions_of_a_second_are_rounded_up_so_that_the_ttl_is_never_zero() {
        run(client.save("k", 1, StateOptions.expiringAfter(Duration.ofMillis(1))));
        run(client.save("k", 1, StateOptions.expiringAfter(Duration.ofMillis(1001))));
        assertThat(store.requests)
                .extracting(request -> ((StoreSet) request).ttl())
                .containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(2));
    }

    @Test
    void a_transaction_is_sent_as_one_request_in_order() {
        run(client.transaction(
                List.of(
                        StateOperation.upsert("a", 1),
                        StateOperation.delete("b", StateOptions.ifMatch("7")),
                        StateOperation.upsert("c", 3, StateOptions.expiringAfter(Duration.ofSeconds(9)))),
                Map.of("ttlInSeconds", "5")));
        List<?> operations = (List<?>) store.requests.get(0);
        assertThat(operations)
                .extracting(operation -> ((StoreOperation) operation).key())
                .containsExactly("app||a", "app||b", "app||c");
        assertThat(((StoreSet) operations.get(0)).ttl()).isEqualTo(Duration.ofSeconds(5));
        assertThat(((StoreDelete) operations.get(1)).etag()).isEqualTo("7");
        assertThat(((StoreSet) operations.get(2)).ttl()).isEqualTo(Duration.ofSeconds(9));
        run(client.transaction(List.of()));
        assertThat(store.requests).hasSize(1);
    }

    @Test
    void a_query_finds_only_the_keys_of_the_application() {
        store.values.put("app||a", new StoredValue(StateValue.json(new byte[] {'1'}), "1"));
        store.values.put("other||b", new StoredValue(StateValue.json(new byte[] {'2'}), "1"));
        StatePage<Integer> page =
                Objects.requireNonNull(client.query(new StateQuery(null, List.of(), 0, null, Map.of()), INTEGER)
                        .block(StateFixture.LIMIT));
        assertThat(page.entries()).extracting(StateEntry::key).containsExactly("a");
        assertThat(page.token()).isEqualTo("more");
    }

    @Test
    void a_query_leaves_out_the_records_of_crashes() {
        store.values.put("app||crashes", new StoredValue(StateValue.json(new byte[] {'1'}), "1"));
        store.values.put(
                "app||dapr.internal.default.app.activity||processes||crashes",
                new StoredValue(StateValue.raw(new byte[] {'a'}), "1"));
        StatePage<Integer> page =
                Objects.requireNonNull(client.query(new StateQuery(null, List.of(), 0, null, Map.of()), INTEGER)
                        .block(StateFixture.LIMIT));
        assertThat(page.entries()).extracting(StateEntry::key).containsExactly("crashes");
    }

    @Test
    void every_operation_is_observed() {
        run(client.get("k", Integer.class));
        run(client.save("k", 1));
        run(client.delete("k"));
        run(client.getAll(List.of("k"), INTEGER).then());
        run(client.saveAll(Map.of("k", 1)));
        run(client.deleteAll(List.of("k")));
        run(client.transaction(List.of(StateOperation.delete("k"))));
        run(client.query(new StateQuery(null, List.of(), 0, null, Map.of()), INTEGER));
        assertThat(fixture.observed)
                .containsExactly(
                        "state statestore get",
                        "state statestore set",
                        "state statestore delete",
                        "state statestore bulk_get",
                        "state statestore bulk_set",
                        "state statestore bulk_delete",
                        "state statestore transaction",
                        "state statestore query");
    }

    @Test
    void requests_are_sent_on_subscription() {
        Mono<Void> save = client.save("k", 1);
        assertThat(store.requests).isEmpty();
        run(save);
        run(save);
        assertThat(store.requests).hasSize(2);
    }

    private static void run(Mono<?> call) {
        call.block(StateFixture.LIMIT);
    }

    private static StateStoreException failureOf(Mono<?> call) {
        StateStoreException failure =
                catchThrowableOfType(StateStoreException.class, () -> call.block(StateFixture.LIMIT));
        return Objects.requireNonNull(failure, "the call has succeeded");
    }
}
