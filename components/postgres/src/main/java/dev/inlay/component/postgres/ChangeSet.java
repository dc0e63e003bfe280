package dev.inlay.component.postgres;

import dev.inlay.component.postgres.ByteArraysCodec.ByteArrays;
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
 * Several operations as the parameters of {@link StateStatements#change}: checks of the rows as they are before it, and one write for
 * each key, since a statement can change a row only once.
 */
final class ChangeSet {

    private static final byte[] NOTHING = {};
    private static final StateValue NO_VALUE = StateValue.raw(NOTHING);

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
        /** The key has no value and gets none, and nobody may give it one before the commit. */
        CLAIM
    }

    /** A condition, and the failure if it is false. */
    record Check(String key, String condition, StateValue operand, Supplier<StateStoreException> failure) {}

    private record Write(Effect effect, StateValue value, long ttl) {}

    /** @throws dev.inlay.state.InvalidEtagException if an ETag is malformed */
    ChangeSet(StateLayout layout, List<StoreOperation> operations, List<ExpectedValue> expected) {
        this.layout = layout;
        for (ExpectedValue each : expected) {
            StateValue value = each.value();
            check(
                    each.key(),
                    value == null ? Condition.ABSENT : value.json() ? Condition.JSON : Condition.VALUE,
                    value == null ? NOTHING : value.bytes(),
                    () -> new UnexpectedValueException(each));
        }
        operations.forEach(this::add);
        for (Check check : checks) {
            Write write = writes.get(check.key());
            if (check.condition().equals(Condition.ABSENT.name()) && (write == null || write.effect() != Effect.SET)) {
                writes.put(check.key(), new Write(Effect.CLAIM, NO_VALUE, 0));
            }
        }
    }

    private void add(StoreOperation operation) {
        String key = operation.key();
        String etag = operation.etag();
        Write earlier = writes.get(key);
        Supplier<StateStoreException> mismatch = () -> new EtagMismatchException(key, etag, null);
        if (etag != null) {
            byte[] canonical = layout.canonicalEtag(key, etag).getBytes(StandardCharsets.UTF_8);
            check(key, earlier == null ? Condition.ETAG : Condition.NEVER, canonical, mismatch);
        } else if (isFirstWrite(operation) && (earlier == null || earlier.effect() == Effect.SET)) {
            check(key, earlier == null ? Condition.ABSENT : Condition.NEVER, NOTHING, mismatch);
        }
        writes.put(
                key,
                operation instanceof StoreSet set
                        ? new Write(Effect.SET, set.value(), ttlOf(set))
                        : new Write(Effect.DELETE, NO_VALUE, 0));
    }

    private void check(String key, Condition condition, byte[] operand, Supplier<StateStoreException> failure) {
        checks.add(new Check(key, condition.name(), StateValue.raw(operand), failure));
        checkedKeys.add(key);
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

    /** Those that are written. */
    String[] keys() {
        return writes.keySet().toArray(String[]::new);
    }

    /** @param isAtomic whether a failed check prevents all writes, or only that of its key */
    Object[] parameters(boolean isAtomic) {
        Collection<Write> all = writes.values();
        return new Object[] {
            checks.stream().map(Check::key).toArray(String[]::new),
            checks.stream().map(Check::condition).toArray(String[]::new),
            new ByteArrays(checks.stream().map(check -> check.operand().bytes()).toList()),
            keys(),
            all.stream().map(write -> write.effect().name()).toArray(String[]::new),
            new ByteArrays(
                    all.stream().map(write -> layout.encode(write.value())).toList()),
            all.stream().map(write -> !write.value().json()).toArray(Boolean[]::new),
            all.stream().map(Write::ttl).toArray(Long[]::new),
            writes.keySet().stream().map(checkedKeys::contains).toArray(Boolean[]::new),
            isAtomic
        };
    }
}
