package dev.inlay.internal.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.TypeRef;
import dev.inlay.error.CommonError;
import dev.inlay.error.ComponentError;
import dev.inlay.error.ErrorCode.GrpcStatus;
import dev.inlay.error.ErrorDetail;
import dev.inlay.error.StateError;
import dev.inlay.internal.support.Rewording;
import dev.inlay.state.BulkStateException;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.InvalidEtagException;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateEntry;
import dev.inlay.state.StateOperation;
import dev.inlay.state.StateOptions;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** The errors of state clients. */
class StateClientErrorTests {

    private static final TypeRef<Integer> INTEGER = TypeRef.of(Integer.class);

    private final StateFixture fixture = new StateFixture();
    private final StateClient client = fixture.client;
    private final ScriptedStore store = fixture.store;

    @Test
    void the_error_of_a_component_keeps_its_status_and_is_quoted() {
        ComponentError diskLost = new ComponentError(
                "ERR_DISK",
                506,
                GrpcStatus.DATA_LOSS,
                "DataLoss",
                "disk lost",
                new ErrorDetail.Info("acme.example", "DISK", null),
                null);
        store.next(diskLost);
        StateStoreException failure = failureOf(client.save("k", 1));
        assertThat(failure)
                .hasMessage(
                        "failed saving state in state store statestore: api error: code = DataLoss desc = disk lost");
        assertThat(failure.httpStatus()).isEqualTo(506);
        assertThat(failure.code()).isEqualTo(StateError.SAVE);
        assertThat(ComponentError.causeOf(failure)).isSameAs(diskLost);
    }

    @Test
    void keys_with_the_prefix_separator_are_rejected_without_a_request() {
        List<Mono<?>> calls = List.of(
                client.get("a||b", Integer.class),
                client.save("a||b", 1),
                client.delete("a||b"),
                client.saveAll(Map.of("fine", 1, "a||b", 2)),
                client.deleteAll(List.of("a||b")),
                client.getAll(List.of("a||b"), INTEGER).then(),
                client.transaction(List.of(StateOperation.delete("a||b"))));
        for (Mono<?> call : calls) {
            StateStoreException failure = failureOf(call);
            assertThat(failure.code()).isEqualTo(StateError.ILLEGAL_KEY);
            assertThat(failure).hasMessage("input key/keyPrefix 'a||b' can't contain '||'");
        }
        assertThat(failureOf(client.get("", Integer.class)).code()).isEqualTo(CommonError.BAD_REQUEST);
        assertThat(failureOf(StateFixture.withPrefix("a||b").client.save("k", 1))
                        .code())
                .isEqualTo(StateError.ILLEGAL_KEY);
        assertThat(store.requests).isEmpty();
    }

    @Test
    void a_key_that_would_become_another_one_in_utf_8_is_rejected() {
        assertThat(failureOf(client.save("a\ud83d", 1))).hasMessageContaining("unpaired surrogate");
        assertThat(store.requests).isEmpty();
    }

    @Test
    void an_unknown_store_and_missing_configuration_have_different_errors() {
        StateStoreException missing = failureOf(client.store("other").get("k", Integer.class));
        assertThat(missing.code()).isEqualTo(StateError.STORE_NOT_FOUND);
        assertThat(missing)
                .hasMessage("state store other is not found")
                .hasRootCauseMessage("there is no such component as 'other' (there are: statestore)");
        fixture.handles.clear();
        StateStoreException none = failureOf(client.get("k", Integer.class));
        assertThat(none.code()).isEqualTo(StateError.STORE_NOT_CONFIGURED);
    }

    @Test
    void a_store_that_failed_to_start_is_unavailable() {
        fixture.handle().ready = false;
        fixture.handle()
                .late
                .tryEmitError(new IOException("no route to 10.0.0.1"))
                .orThrow();
        assertThat(failureOf(client.save("k", 1)))
                .isInstanceOf(StateStoreUnavailableException.class)
                .hasMessage("failed saving state in state store statestore: no route to 10.0.0.1 (key k)");
    }

    @Test
    void driver_errors_are_reported_with_store_key_and_cause() {
        IOException cause = new IOException("connection reset");
        store.next(cause, cause, cause, cause, new IllegalStateException("out of space"));
        StateStoreException get = failureOf(client.get("k", Integer.class));
        assertThat(get).isInstanceOf(StateStoreUnavailableException.class).hasRootCause(cause);
        assertThat(get.code()).isEqualTo(StateError.GET);
        assertThat(get).hasMessage("fail to get k from state store statestore: connection reset");
        assertThat(failureOf(client.save("k", 1)))
                .hasMessage("failed saving state in state store statestore: connection reset (key k)");
        assertThat(failureOf(client.delete("k")))
                .hasMessage("failed deleting state with key k: connection reset (state store statestore)");
        StateStoreException transaction = failureOf(client.transaction(List.of(StateOperation.delete("k"))));
        assertThat(transaction.code()).isEqualTo(StateError.TRANSACTION);
        assertThat(transaction).hasMessageContaining("connection reset (state store statestore)");
        StateStoreException full = failureOf(client.save("k", 1));
        assertThat(full).isNotInstanceOf(StateStoreUnavailableException.class);
        assertThat(full.isRetryable()).isFalse();
        assertThat(get.isRetryable()).isTrue();
    }

    @Test
    void etag_errors_keep_their_type_and_contain_the_operation() {
        EtagMismatchException mismatch = new EtagMismatchException("app||k", "7", null);
        store.next(mismatch, new InvalidEtagException("app||k", "x", "a number", null), mismatch, mismatch);
        StateStoreException save = failureOf(client.save("k", 1, StateOptions.ifMatch("7")));
        assertThat(save)
                .isInstanceOf(EtagMismatchException.class)
                .hasMessageStartingWith("failed saving state in state store statestore: possible etag mismatch.")
                .hasCause(mismatch);
        assertThat(save.httpStatus()).isEqualTo(409);
        StateStoreException invalid = failureOf(client.save("k", 1, StateOptions.ifMatch("x")));
        assertThat(invalid)
                .isInstanceOf(InvalidEtagException.class)
                .hasMessageStartingWith("failed saving state in state store statestore: invalid etag value: 'x'");
        StateStoreException delete = failureOf(client.delete("k", StateOptions.ifMatch("7")));
        assertThat(delete.code()).isEqualTo(StateError.DELETE);
        assertThat(delete)
                .isInstanceOf(EtagMismatchException.class)
                .hasMessageStartingWith("failed deleting state with key k: possible etag mismatch.");
        StateStoreException transaction = failureOf(client.transaction(List.of(StateOperation.delete("k"))));
        assertThat(transaction.code()).isEqualTo(StateError.TRANSACTION);
        assertThat(transaction).isInstanceOf(EtagMismatchException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-2", "1.5", "soon", "1s", "99999999999"})
    void an_invalid_ttl_is_rejected_without_a_request(String text) {
        StateStoreException failure =
                failureOf(client.save("k", 1, StateOptions.DEFAULT.withMetadata(Map.of("ttlInSeconds", text))));
        assertThat(failure.code()).isEqualTo(StateError.SAVE);
        assertThat(failure).hasMessageContaining("'" + text + "'").hasMessageContaining("expected:");
        assertThat(store.requests).isEmpty();
    }

    @Test
    void a_bulk_read_returns_the_values_and_then_fails_with_the_unreadable_keys() {
        run(client.saveAll(Map.of("a", 1, "b", 2)));
        store.badKeys.put("app||c", new IOException("bad sector"));
        store.values.put("app||d", new StoredValue(StateValue.json("\"text\"".getBytes(StandardCharsets.UTF_8)), "1"));
        StepVerifier.create(client.getAll(List.of("a", "missing", "b", "c", "d", "a"), INTEGER)
                        .map(StateEntry::key)
                        .sort())
                .expectErrorSatisfies(error -> assertThat(error)
                        .isInstanceOfSatisfying(BulkStateException.class, bulk -> {
                            assertThat(bulk.failures()).containsOnlyKeys("c", "d");
                            assertThat(bulk.failures().get("c")).isInstanceOf(StateStoreUnavailableException.class);
                            assertThat(bulk.failures().get("d")).isInstanceOf(CodecException.class);
                            assertThat(bulk.code()).isEqualTo(StateError.BULK_GET);
                        }))
                .verify(StateFixture.LIMIT);
        StepVerifier.create(client.getAll(List.of("a", "b", "c"), INTEGER).map(StateEntry::key))
                .expectNext("a", "b")
                .expectError(BulkStateException.class)
                .verify(StateFixture.LIMIT);
    }

    @Test
    void a_partly_failed_bulk_write_reports_keys_without_prefix() {
        store.next(new IOException("timeout"), new EtagMismatchException("app||b", null, null));
        Map<String, Integer> values = new LinkedHashMap<>();
        values.put("a", 1);
        values.put("b", 2);
        values.put("c", 3);
        BulkStateException failure = (BulkStateException) failureOf(client.saveAll(values));
        assertThat(failure.failures()).containsOnlyKeys("a", "b");
        assertThat(failure.failures().get("a"))
                .isInstanceOf(StateStoreUnavailableException.class)
                .hasMessage(
                        "could not save the key 'a' in the state store 'statestore': timeout (cure: check that the state store is running and reachable)");
        assertThat(failure.failures().get("b")).isInstanceOf(EtagMismatchException.class);
        assertThat(store.values).containsOnlyKeys("app||c");
    }

    @Test
    void a_bulk_save_that_fails_as_a_whole_names_no_key() {
        store.bulkFailure = new IllegalStateException("read-only");

        StateStoreException failure = failureOf(client.saveAll(Map.of("a", 1, "b", 2)));

        assertThat(failure).hasMessage("failed saving state in state store statestore: read-only");
    }

    @Test
    void unsupported_features_have_their_own_error_codes() {
        store.maxTransactionSize = 1;
        List<StateOperation> two = List.of(StateOperation.delete("a"), StateOperation.delete("b"));
        StateStoreException tooMany = failureOf(client.transaction(two));
        assertThat(tooMany.code()).isEqualTo(StateError.STORE_TOO_MANY_TRANSACTIONS);
        assertThat(tooMany).hasMessageContaining("2 operations").hasMessageContaining("supports: 1");
        store.features = Set.of();
        assertThat(failureOf(client.transaction(two)).code()).isEqualTo(StateError.STORE_NOT_TRANSACTIONAL);
        assertThat(failureOf(client.query(new StateQuery(null, List.of(), 0, null, Map.of()), INTEGER))
                        .code())
                .isEqualTo(StateError.STORE_NOT_QUERYABLE);
        assertThat(store.requests).isEmpty();
    }

    @Test
    void conversion_errors_contain_store_and_key() {
        run(client.save("k", "text"));
        assertThatThrownBy(() -> client.get("k", Integer.class).block(StateFixture.LIMIT))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("state key k in state store statestore");
    }

    private static void run(Mono<?> call) {
        call.block(StateFixture.LIMIT);
    }

    /** Has the text of the APIs as its message, because these tests are about Dapr's texts. */
    private static StateStoreException failureOf(Mono<?> call) {
        StateStoreException failure =
                catchThrowableOfType(StateStoreException.class, () -> call.block(StateFixture.LIMIT));
        String text = Objects.requireNonNull(failure, "the call has succeeded").wireMessage();
        return (StateStoreException) Rewording.copy(failure, text, text);
    }
}
