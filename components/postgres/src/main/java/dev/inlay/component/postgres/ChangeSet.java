package dev.inlay.component.postgres;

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
import java.util.function.Supplier;

/**
 * Changes without a common key as the parameters of {@link StateStatements#change}: checks of the rows as they are before it, and one
 * write for each key, since a statement can change a row only once.
 */
final class ChangeSet {

    private static final StateValue NO_VALUE = StateValue.raw(new byte[0]);

    private final StateLayout layout;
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
    ChangeSet(StateLayout layout, List<Change> changes) {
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

    boolean hasChecks() {
        return !checks.isEmpty();
    }

    /** Whether each write sets a key that is not checked, as when an actor saves behind its fence. */
    boolean onlyUpserts() {
        return writes.entrySet().stream()
                .allMatch(write -> write.getValue().effect() == Effect.SET && !checkedKeys.contains(write.getKey()));
    }

    /** Those that are written. */
    String[] keys() {
        return writes.keySet().toArray(String[]::new);
    }

    Object[] parameters() {
        Collection<Write> all = writes.values();
        return new Object[] {
            checks.stream().map(Check::key).toArray(String[]::new),
            checks.stream().map(Check::condition).toArray(String[]::new),
            checks.stream().map(check -> check.operand().bytes()).toArray(byte[][]::new),
            keys(),
            all.stream().map(write -> write.effect().name()).toArray(String[]::new),
            all.stream().map(write -> layout.encode(write.value())).toArray(byte[][]::new),
            all.stream().map(write -> !write.value().json()).toArray(Boolean[]::new),
            all.stream().map(Write::ttl).toArray(Long[]::new),
            writes.keySet().stream().map(checkedKeys::contains).toArray(Boolean[]::new),
            checks.stream().map(Check::number).toArray(Integer[]::new),
            all.stream().map(Write::number).toArray(Integer[]::new)
        };
    }
}
