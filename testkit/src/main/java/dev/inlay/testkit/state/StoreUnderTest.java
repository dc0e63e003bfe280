package dev.inlay.testkit.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.inlay.codec.JsonCodec;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.internal.component.Calls;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The store of the running test with short methods for the kit's rules. Public only because public methods of the kit
 * return it.
 */
public final class StoreUnderTest {

    private static final JsonCodec JSON = JsonCodec.standard();

    private final StateStoreKit kit;
    private final StateStore store;
    private final List<StateStore> opened = new ArrayList<>();

    StoreUnderTest(StateStoreKit kit, StateStore store) {
        this.kit = kit;
        this.store = store;
        opened.add(store);
    }

    StateStoreKit kit() {
        return kit;
    }

    StateStore store() {
        return store;
    }

    void close() {
        opened.forEach(each -> Calls.await(each.close()));
    }

    /** Skips the running test unless the store declares this feature. */
    void requires(StateFeature feature) {
        assumeTrue(store.features().contains(feature), () -> "skipped: the store does not declare " + feature);
    }

    /** Skips the running test unless transactions can require values. */
    void requiresCheckedValues() {
        assumeTrue(store.checksValues(), "skipped: the store does not check values");
    }

    boolean has(StateFeature feature) {
        return store.features().contains(feature);
    }

    /** A second store with the same data; skips the running test if there is none. */
    StateStore secondClient() throws Exception {
        StateStore second = orSkip(kit.createSecondClient(), "second client");
        opened.add(second);
        Calls.await(second.init());
        return second;
    }

    /** Breaks the connection; skips the running test if there is none. */
    Runnable connectionCut() {
        return orSkip(kit.connectionCut(), "connection to break");
    }

    /** Skips the running test if there is none. */
    Failover plannedFailover() throws Exception {
        return orSkip(kit.plannedFailover(), "failover");
    }

    private static <T> T orSkip(@Nullable T optional, String what) {
        assumeTrue(optional != null, () -> "skipped: the store's test has no " + what);
        return Objects.requireNonNull(optional);
    }

    static StateValue json(Object value) {
        return StateValue.json(JSON.encode(value));
    }

    static StateValue raw(String text) {
        return StateValue.raw(text.getBytes(StandardCharsets.UTF_8));
    }

    static StoreSet write(String key, StateValue value) {
        return new StoreSet(key, value);
    }

    static StoreSet write(String key, StateValue value, @Nullable String etag, Concurrency concurrency) {
        return new StoreSet(key, value, etag, concurrency, Consistency.UNSPECIFIED, null, Map.of());
    }

    static StoreSet write(String key, StateValue value, @Nullable Duration ttl, Concurrency concurrency) {
        return new StoreSet(key, value, null, concurrency, Consistency.UNSPECIFIED, ttl, Map.of());
    }

    static StoreDelete deletion(String key, @Nullable String etag, Concurrency concurrency) {
        return new StoreDelete(key, etag, concurrency, Consistency.UNSPECIFIED, Map.of());
    }

    void set(String key, StateValue value) {
        Calls.await(store.set(write(key, value)));
    }

    void apply(StoreOperation operation) {
        Calls.await(store.apply(operation));
    }

    void transact(StoreOperation... operations) {
        Calls.await(store.transact(List.of(operations)));
    }

    @Nullable StoredValue get(String key) {
        return Calls.await(store.get(new StoreGet(key)));
    }

    /** The value of a key that must exist. */
    StoredValue existing(String key) {
        StoredValue stored = get(key);
        assertThat(stored).as("the value of key '%s'", key).isNotNull();
        return Objects.requireNonNull(stored);
    }

    /** The ETag of a key that must exist, in a store that has ETags. */
    String etagOf(String key) {
        String etag = existing(key).etag();
        assertThat(etag).as("the ETag of key '%s'", key).isNotEmpty();
        return Objects.requireNonNull(etag);
    }

    /** The values of the keys that exist, read in bulk. A key that could not be read fails the test. */
    Map<String, StoredValue> bulkGet(List<String> keys) {
        Map<String, StoredValue> found = new HashMap<>();
        List<StoreGet> requests = keys.stream().map(StoreGet::new).toList();
        Calls.result(store.bulkGet(requests, 4).collectList()).forEach(result -> {
            assertThat(result.error()).as("the error of key '%s'", result.key()).isNull();
            assertThat(result.value()).as("the value of key '%s'", result.key()).isNotNull();
            assertThat(found.put(result.key(), result.value()))
                    .as("a second result for key '%s'", result.key())
                    .isNull();
        });
        return found;
    }

    /** The value of a key that must exist, read in bulk. */
    StoredValue existingInBulk(String key) {
        StoredValue stored = bulkGet(List.of(key)).get(key);
        assertThat(stored).as("the value of key '%s'", key).isNotNull();
        return Objects.requireNonNull(stored);
    }

    void assertHolds(String key, StateValue expected) {
        assertSame(key, expected, existing(key));
    }

    void assertAbsent(String key) {
        assertThat(get(key)).as("the value of key '%s'", key).isNull();
    }

    /** Raw values must come back byte for byte, JSON as the same document. */
    static void assertSame(String key, StateValue expected, StoredValue actual) {
        if (expected.json()) {
            assertThat(decode(actual.value().bytes()))
                    .as("the JSON of key '%s'", key)
                    .isEqualTo(decode(expected.bytes()));
        } else {
            assertThat(actual.value().bytes()).as("the bytes of key '%s'", key).isEqualTo(expected.bytes());
        }
    }

    private static @Nullable Object decode(byte[] json) {
        // A store with a JSON column may return 1e3 as 1000.
        Object decoded = JSON.decode(json, Object.class);
        return decoded instanceof Number number ? new BigDecimal(number.toString()).stripTrailingZeros() : decoded;
    }

    Throwable failureOf(StoreOperation operation) {
        return Calls.failureOf(store.apply(operation));
    }

    /** Returns when all values that were written with this TTL before have expired. */
    void letExpire(Duration ttl) {
        String witness = "witness-of-expiry";
        apply(write(witness, json("soon gone"), ttl, Concurrency.UNSPECIFIED));
        kit.letTimePass(ttl);
        awaitAbsent(witness, ttl);
    }

    /** Waits until a key has no value: at most this time and some seconds. */
    void awaitAbsent(String key, Duration limit) {
        await("expiry of " + key)
                .atMost(limit.plusSeconds(10))
                .pollInterval(Duration.ofMillis(50))
                .until(() -> get(key) == null);
    }

    /** Retries a write until the store has recovered from a lost connection. */
    void awaitUsable(StoreOperation operation) {
        await("the store to be usable again")
                .atMost(Calls.TIMEOUT)
                .ignoreExceptions()
                .until(() -> {
                    Calls.await(store.apply(operation));
                    return true;
                });
    }
}
