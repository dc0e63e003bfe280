package dev.inlay.component.postgres.internal;

import dev.inlay.state.Concurrency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.UnexpectedValueException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Changes without a common key as the parameters of {@link StateStatements#change}: checks of the rows as they are before it, and one
 * write for each key, since a statement can change a row only once.
 */
final class ChangeSet {

    private static final StateValue NO_VALUE = StateValue.raw(new byte[0]);

    private final ValueLayout layout;
    private final List<Check> checks = new ArrayList<>();
    private final Set<String> checkedKeys = new HashSet<>();
    private final Map<String, Write> writes = new LinkedHashMap<>();

    private enum Condition {
        ABSENT,
        ETAG,
        VALUE,
        /** Also matches the form that {@code jsonb} has given the value. */
        JSON,
        /** An earlier operation has made it false. */
        NEVER
    }

    private enum Effect {
        SET,
        DELETE,
        /** A delete in a transaction, which also removes a row that a concurrent one is inserting. */
        ERASE,
        /** The key has no value and gets none, and nobody may give it one before the commit. */
        CLAIM
    }

    /**
     * A condition, and the failure of its change if it is false.
     *
     * @param number that of the change in the statement
     */
    record Check(
            Change change,
            int number,
            String key,
            String condition,
            StateValue operand,
            Supplier<StateStoreException> failure) {}

    /** @param number that of its change */
    private record Write(int number, Effect effect, StateValue value, long ttl) {}

    /** @throws dev.inlay.state.InvalidEtagException if an ETag is malformed */
    ChangeSet(ValueLayout layout, List<Change> changes) {
        this.layout = layout;
        for (int number = 0; number < changes.size(); number++) {
            Change change = changes.get(number);
            for (ExpectedValue each : change.expected) {
                add(change, number, each);
            }
            for (StoreOperation each : change.operations) {
                add(change, number, each);
            }
        }
        for (Check check : checks) {
            checkedKeys.add(check.key());
            Write write = writes.get(check.key());
            if (check.condition().equals(Condition.ABSENT.name()) && (write == null || write.effect() != Effect.SET)) {
                writes.put(check.key(), new Write(check.number(), Effect.CLAIM, NO_VALUE, 0));
            }
        }
    }

    private void add(Change change, int number, ExpectedValue expected) {
        StateValue value = expected.value();
        Condition condition = value == null ? Condition.ABSENT : value.json() ? Condition.JSON : Condition.VALUE;
        checks.add(new Check(
                change,
                number,
                expected.key(),
                condition.name(),
                value == null ? NO_VALUE : value,
                () -> new UnexpectedValueException(expected)));
    }

    private void add(Change change, int number, StoreOperation operation) {
        String key = operation.key();
        String etag = operation.etag();
        Write earlier = writes.get(key);
        if (etag != null || (isFirstWrite(operation) && (earlier == null || earlier.effect() == Effect.SET))) {
            Condition condition = earlier != null ? Condition.NEVER : etag == null ? Condition.ABSENT : Condition.ETAG;
            StateValue operand = etag == null
                    ? NO_VALUE
                    : StateValue.raw(layout.canonicalEtag(key, etag).getBytes(StandardCharsets.UTF_8));
            checks.add(new Check(
                    change, number, key, condition.name(), operand, () -> new EtagMismatchException(key, etag, null)));
        }
        writes.put(
                key,
                operation instanceof StoreSet set
                        ? new Write(number, Effect.SET, set.value(), ttlOf(set))
                        : new Write(number, change.isTransaction() ? Effect.ERASE : Effect.DELETE, NO_VALUE, 0));
    }

    static boolean isFirstWrite(StoreOperation operation) {
        return operation instanceof StoreSet && operation.concurrency() == Concurrency.FIRST_WRITE;
    }

    /** In milliseconds; 0 for never. */
    static long ttlOf(StoreSet set) {
        Duration ttl = set.ttl();
        return ttl == null || ttl.isZero() || ttl.isNegative() ? 0 : Math.max(1, ttl.toMillis());
    }

    /** @param number as the statement returns it */
    Check check(int number) {
        return checks.get(number - 1);
    }

    /** Whether a key must have no value: another transaction may be inserting its row. */
    boolean canCollide() {
        return checks.stream().anyMatch(check -> check.condition().equals(Condition.ABSENT.name()));
    }

    /** Whether each write sets a key, and nothing is checked. */
    boolean onlyUpserts() {
        return checks.isEmpty() && onlySets();
    }

    /** Whether each write sets a key, and each check compares the bytes of a key, as when an actor saves behind its fence. */
    boolean onlyFencedUpserts() {
        for (Check check : checks) {
            if (!check.condition().equals(Condition.VALUE.name())) {
                return false;
            }
        }
        return onlySets();
    }

    private boolean onlySets() {
        for (Write write : writes.values()) {
            if (write.effect() != Effect.SET) {
                return false;
            }
        }
        return true;
    }

    /** Those that are written. */
    String[] keys() {
        return writes.keySet().toArray(String[]::new);
    }

    /** Of the writes: keys, encoded values, whether they are binary, milliseconds to live. */
    Object[] upsertParameters() {
        return new Object[] {keys(), contents(), binaryFlags(), ttls()};
    }

    /** Those of {@link #upsertParameters}, the changes of the writes, and of the checks: keys, expected bytes, changes. */
    Object[] fencedParameters() {
        return new Object[] {
            keys(), contents(), binaryFlags(), ttls(), changesOfWrites(), keysOfChecks(), operands(), changesOfChecks()
        };
    }

    Object[] parameters() {
        return new Object[] {
            keysOfChecks(),
            column(checks, Check::condition, String[]::new),
            operands(),
            keys(),
            column(writes.values(), write -> write.effect().name(), String[]::new),
            contents(),
            binaryFlags(),
            ttls(),
            column(writes.keySet(), checkedKeys::contains, Boolean[]::new),
            changesOfChecks(),
            changesOfWrites()
        };
    }

    private byte[][] contents() {
        return column(writes.values(), write -> layout.encode(write.value()), byte[][]::new);
    }

    private Boolean[] binaryFlags() {
        return column(writes.values(), write -> !write.value().json(), Boolean[]::new);
    }

    private Long[] ttls() {
        return column(writes.values(), Write::ttl, Long[]::new);
    }

    private Integer[] changesOfWrites() {
        return column(writes.values(), Write::number, Integer[]::new);
    }

    private String[] keysOfChecks() {
        return column(checks, Check::key, String[]::new);
    }

    private byte[][] operands() {
        return column(checks, check -> check.operand().bytes(), byte[][]::new);
    }

    private Integer[] changesOfChecks() {
        return column(checks, Check::number, Integer[]::new);
    }

    /** A loop, because a stream costs more than the few rows of a usual statement. */
    private static <R, V> V[] column(Collection<R> rows, Function<R, V> valueOf, IntFunction<V[]> newArray) {
        V[] values = newArray.apply(rows.size());
        int index = 0;
        for (R row : rows) {
            values[index++] = valueOf.apply(row);
        }
        return values;
    }
}
