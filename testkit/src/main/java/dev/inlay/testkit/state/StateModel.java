package dev.inlay.testkit.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.BulkStateException;
import dev.inlay.state.Concurrency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.state.UnexpectedValueException;
import dev.inlay.testkit.internal.component.Calls;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Applies generated operations to a store and to a map, and compares the keys of each operation afterwards. The store
 * makes the ETags: the model reads them and only knows which one is the present one.
 */
final class StateModel {

    private static final int KEYS = 5;

    private final StoreUnderTest underTest;
    private final Random random;
    private final String prefix;
    private final Map<String, Entry> entries = new HashMap<>();
    private final Map<String, List<String>> everSeen = new HashMap<>();
    private final List<String> history = new ArrayList<>();
    private int written;

    StateModel(StoreUnderTest underTest, Random random, String prefix) {
        this.underTest = underTest;
        this.random = random;
        this.prefix = prefix;
    }

    /** The value of a key. */
    private record Entry(StateValue value, @Nullable String etag) {}

    /** The steps so far, one a line. */
    String history() {
        return String.join("\n", history);
    }

    /** Applies one generated operation to both, and compares. */
    void step() {
        switch (random.nextInt(10)) {
            case 0 -> bulk(operations());
            case 1, 2 -> transaction(operations());
            case 3 -> compare(allKeys());
            default -> single(operation(anyKey()));
        }
    }

    private void single(StoreOperation operation) {
        history.add("apply " + show(operation));
        if (mustSucceed(operation)) {
            underTest.apply(operation);
            remember(operation);
        } else {
            assertThat(underTest.failureOf(operation)).isInstanceOf(EtagMismatchException.class);
        }
        compare(Set.of(operation.key()));
    }

    private void bulk(List<StoreOperation> operations) {
        history.add("bulk " + operations.stream().map(StateModel::show).toList());
        List<StoreOperation> refused =
                operations.stream().filter(operation -> !mustSucceed(operation)).toList();
        if (refused.isEmpty()) {
            underTest.store().bulk(operations).block(Calls.TIMEOUT);
        } else {
            Throwable failure = Calls.failureOf(underTest.store().bulk(operations));
            assertThat(failure)
                    .isInstanceOfSatisfying(
                            BulkStateException.class,
                            bulk -> assertThat(bulk.failures())
                                    .containsOnlyKeys(refused.stream()
                                            .map(StoreOperation::key)
                                            .toList()));
        }
        operations.stream().filter(this::mustSucceed).toList().forEach(this::remember);
        compare(keysOf(operations));
    }

    private void transaction(List<StoreOperation> operations) {
        if (!underTest.has(StateFeature.TRANSACTIONAL)) {
            return;
        }
        List<ExpectedValue> expected = underTest.store().checksValues() ? expectedValues() : List.of();
        history.add("transact " + operations.stream().map(StateModel::show).toList() + " expecting "
                + expected.stream().map(StateModel::show).toList());
        Mono<Void> transaction = expected.isEmpty()
                ? underTest.store().transact(operations)
                : underTest.store().transact(operations, expected);
        if (!expected.stream().allMatch(this::isPresent)) {
            assertThat(Calls.failureOf(transaction)).isInstanceOf(UnexpectedValueException.class);
        } else if (operations.stream().allMatch(this::mustSucceed)) {
            transaction.block(Calls.TIMEOUT);
            operations.forEach(this::remember);
        } else {
            assertThat(Calls.failureOf(transaction)).isInstanceOf(EtagMismatchException.class);
        }
        compare(keysOf(operations));
    }

    private boolean isPresent(ExpectedValue expected) {
        Entry entry = entries.get(expected.key());
        return expected.matches(entry == null ? null : new StoredValue(entry.value(), entry.etag()));
    }

    /** Up to two values, mostly the present ones. */
    private List<ExpectedValue> expectedValues() {
        List<ExpectedValue> expected = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            String key = anyKey();
            Entry entry = entries.get(key);
            StateValue present = entry == null ? null : entry.value();
            StateValue other = entry == null ? anyValue() : null;
            expected.add(new ExpectedValue(key, random.nextInt(4) == 0 ? other : present));
        }
        return expected;
    }

    /** Whether the operation must succeed. */
    private boolean mustSucceed(StoreOperation operation) {
        Entry present = entries.get(operation.key());
        if (operation.etag() != null) {
            return present == null
                    ? !underTest.kit().rejectsEtagOfAbsentKey()
                    : operation.etag().equals(present.etag());
        }
        return operation.concurrency() != Concurrency.FIRST_WRITE
                || operation instanceof StoreDelete
                || present == null;
    }

    private void remember(StoreOperation operation) {
        if (operation instanceof StoreSet set) {
            entries.put(set.key(), new Entry(set.value(), null));
        } else {
            entries.remove(operation.key());
        }
    }

    /** Compares the keys with the model, and remembers the ETags of new values. */
    private void compare(Set<String> keys) {
        Map<String, StoredValue> actual = keys.size() == 1 ? readOne(keys) : underTest.bulkGet(List.copyOf(keys));
        Set<String> expected = new TreeSet<>(keys);
        expected.retainAll(entries.keySet());
        assertThat(actual.keySet()).as("keys with values").isEqualTo(expected);
        for (String key : expected) {
            Entry entry = entries.get(key);
            StoredValue stored = actual.get(key);
            if (entry == null || stored == null) {
                throw new AssertionError("no value of key " + key);
            }
            StoreUnderTest.assertSame(key, entry.value(), stored);
            if (entry.etag() != null) {
                assertThat(stored.etag())
                        .as("the ETag of untouched key '%s'", key)
                        .isEqualTo(entry.etag());
            }
            entries.put(key, new Entry(entry.value(), stored.etag()));
            if (stored.etag() != null) {
                everSeen.computeIfAbsent(key, any -> new ArrayList<>()).add(stored.etag());
            }
        }
    }

    private Map<String, StoredValue> readOne(Set<String> keys) {
        String key = keys.iterator().next();
        StoredValue stored = underTest.get(key);
        return stored == null ? Map.of() : Map.of(key, stored);
    }

    /** One to three operations on different keys, so that their order does not matter. */
    private List<StoreOperation> operations() {
        Map<String, StoreOperation> byKey = new LinkedHashMap<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            String key = anyKey();
            byKey.put(key, operation(key));
        }
        return List.copyOf(byKey.values());
    }

    private StoreOperation operation(String key) {
        String etag = null;
        Concurrency concurrency = Concurrency.UNSPECIFIED;
        if (underTest.has(StateFeature.ETAG)) {
            etag = anyEtag(key);
            concurrency = Concurrency.values()[random.nextInt(Concurrency.values().length)];
        }
        return random.nextInt(3) == 0
                ? StoreUnderTest.deletion(key, etag, concurrency)
                : StoreUnderTest.write(key, anyValue(), etag, concurrency);
    }

    /** Mostly none or the last one, sometimes an old one. */
    private @Nullable String anyEtag(String key) {
        List<String> seen = everSeen.getOrDefault(key, List.of());
        if (seen.isEmpty() || random.nextInt(3) == 0) {
            return null;
        }
        return random.nextInt(3) == 0 ? seen.get(random.nextInt(seen.size())) : seen.get(seen.size() - 1);
    }

    private StateValue anyValue() {
        written++;
        return random.nextBoolean() ? StoreUnderTest.json(Map.of("n", written)) : StoreUnderTest.raw("n" + written);
    }

    private String anyKey() {
        return prefix + random.nextInt(KEYS);
    }

    private Set<String> allKeys() {
        Set<String> keys = new TreeSet<>();
        for (int i = 0; i < KEYS; i++) {
            keys.add(prefix + i);
        }
        return keys;
    }

    private static Set<String> keysOf(List<StoreOperation> operations) {
        Set<String> keys = new TreeSet<>();
        operations.forEach(operation -> keys.add(operation.key()));
        return keys;
    }

    private static String show(ExpectedValue expected) {
        StateValue value = expected.value();
        return expected.key() + "=" + (value == null ? "none" : new String(value.bytes(), StandardCharsets.UTF_8));
    }

    private static String show(StoreOperation operation) {
        return (operation instanceof StoreSet ? "set " : "delete ") + operation.key() + " etag=" + operation.etag()
                + " " + operation.concurrency();
    }
}
