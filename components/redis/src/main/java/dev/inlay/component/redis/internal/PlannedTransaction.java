package dev.inlay.component.redis.internal;

import dev.inlay.error.StateError;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.UnexpectedValueException;
import io.lettuce.core.cluster.SlotHash;
import io.lettuce.core.protocol.CommandArgs;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import reactor.core.publisher.Mono;

/**
 * What one script call does: writes that are applied together or not at all.
 *
 * @param writes the writes
 * @param expected the values that must be present
 */
record PlannedTransaction(List<PlannedWrite> writes, List<ExpectedValue> expected) {

    private static final byte[] EXPECT = "expect".getBytes(StandardCharsets.US_ASCII);
    private static final String NO_VALUE = "0";
    private static final byte[] NOTHING = {};

    /** One write without expected values. */
    static PlannedTransaction of(PlannedWrite write) {
        return new PlannedTransaction(List.of(write), List.of());
    }

    /** Whether this only writes one hash, for which there is a faster script. */
    boolean isSingleSet() {
        return writes.size() == 1 && expected.isEmpty() && writes.get(0).verb() == PlannedWrite.Verb.SET;
    }

    /**
     * Whether this writes one hash without options, and replaces the one expected value by another that expires. Most saves of actors do,
     * so they have a faster script.
     */
    boolean isFencedSet() {
        if (writes.size() != 2 || expected.size() != 1 || expected.get(0).value() == null) {
            return false;
        }
        String fence = expected.get(0).key();
        PlannedWrite value = writes.get(0);
        PlannedWrite name = writes.get(1);
        return value.verb() == PlannedWrite.Verb.SET
                && !value.hasOptions()
                && !value.key().equals(fence)
                && name.verb() == PlannedWrite.Verb.SET
                && name.hasOnlyExpiry()
                && name.key().equals(fence);
    }

    /** Adds the arguments of {@code fenced-set.lua}. */
    void addFenced(CommandArgs<String, byte[]> arguments) {
        arguments.add(Objects.requireNonNull(expected.get(0).value()).bytes());
        writes.get(0).addAlone(arguments);
        arguments.add(writes.get(1).value()).add(writes.get(1).ttl());
    }

    /** All keys, in the order of the arguments. A key can occur several times. */
    List<String> keys() {
        List<String> keys = new ArrayList<>(expected.size() + writes.size());
        expected.forEach(value -> keys.add(value.key()));
        writes.forEach(write -> keys.add(write.key()));
        return keys;
    }

    /**
     * Checks that a cluster can execute this.
     *
     * @param component the name of the component
     * @throws StateStoreException if the keys are in several slots
     */
    void requireOneSlot(String component) {
        List<String> keys = keys();
        String first = keys.get(0);
        for (String key : keys.subList(1, keys.size())) {
            if (slotOf(key) != slotOf(first)) {
                throw new StateStoreException(
                        StateError.TRANSACTION,
                        component + ": the keys " + first + " and " + key
                                + " lie in different slots of the Redis Cluster, and a transaction must stay in one slot."
                                + " Give the keys of one transaction a common hash tag, as in '{cart-1}items' and"
                                + " '{cart-1}total'.",
                        null);
            }
        }
    }

    static int slotOf(String key) {
        return SlotHash.getSlot(key.getBytes(StandardCharsets.UTF_8));
    }

    /** Adds the arguments of {@code transact.lua}. */
    void addArguments(CommandArgs<String, byte[]> arguments) {
        for (ExpectedValue each : expected) {
            StateValue value = each.value();
            arguments
                    .add(EXPECT)
                    .add(value == null ? NO_VALUE : "")
                    .add(value == null ? NOTHING : value.bytes())
                    .add("")
                    .add("")
                    .add("");
        }
        for (PlannedWrite write : writes) {
            write.addOneOfMany(arguments);
        }
    }

    /**
     * Interprets the reply of a script.
     *
     * @param reply 0, or the number (from 1) of the first key whose condition is not met
     */
    Mono<Void> check(Mono<Long> reply) {
        return reply.handle((refused, sink) -> {
            if (refused != 0) {
                sink.error(rejection(refused.intValue() - 1));
            }
        });
    }

    private StateStoreException rejection(int index) {
        if (index < expected.size()) {
            return new UnexpectedValueException(expected.get(index));
        }
        StoreOperation operation = writes.get(index - expected.size()).operation();
        return new EtagMismatchException(operation.key(), operation.etag(), null);
    }
}
