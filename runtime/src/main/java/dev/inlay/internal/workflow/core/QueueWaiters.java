package dev.inlay.internal.workflow.core;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.inlay.protocol.internal.workflow.PriorityIndex;
import dev.inlay.protocol.internal.workflow.QueueState;
import dev.inlay.protocol.internal.workflow.Ticket;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The waiters of a queue during one {@link QueueChange}. Each has a key of its own, so the cost of an operation does not depend on their number.
 *
 * <p>All waiters are in one list, in the order of their arrival. Priorities are only indexes into that list, so a release that does not know them
 * still admits every waiter. Not thread-safe.
 */
public final class QueueWaiters {

    /** No workflow has this id, so a release without placeholders discards them as it does the tickets of purged workflows. */
    private static final String NO_WORKFLOW = "inlay.placeholder";

    private static final Ticket TOMBSTONE = placeholder("");

    record Waiter(long number, Ticket ticket) {}

    private final QueueState.Builder state;

    /** By their keys, as are the changes. An empty value stands for none. */
    private final Map<String, ByteString> known = new HashMap<>();

    private final Map<String, ByteString> changes = new LinkedHashMap<>();

    QueueWaiters(QueueState.Builder state) {
        this.state = state;
    }

    static Ticket placeholder(String ticketId) {
        return Ticket.newBuilder().setInstanceId(NO_WORKFLOW).setId(ticketId).build();
    }

    public static boolean isPlaceholder(Ticket ticket) {
        return ticket.getInstanceId().equals(NO_WORKFLOW);
    }

    boolean isEmpty() {
        return state.getHead() == state.getTail() && state.getPrioritiesCount() == 0;
    }

    /** Returns the number of the new waiter. */
    long add(Ticket ticket, int priority) {
        long number = state.getTail();
        state.setTail(number + 1);
        set(number, ticket);
        if (priority > 0) {
            PriorityIndex index = state.getPrioritiesOrDefault(priority, PriorityIndex.getDefaultInstance());
            write(indexKey(priority, index.getTail()), ByteString.copyFromUtf8(Long.toString(number)));
            state.putPriorities(
                    priority, index.toBuilder().setTail(index.getTail() + 1).build());
        }
        return number;
    }

    void set(long number, Ticket ticket) {
        write(waiterKey(number), ticket.toByteString());
    }

    /** Keys that must be {@link #loaded} for the next waiters. Empty if {@link #poll} can return that many, or all of the highest priority. */
    List<String> missingKeys(long count) {
        int priority = highestPriority();
        Stream<String> keys;
        if (priority == 0) {
            keys = LongStream.range(state.getHead(), state.getTail())
                    .limit(count)
                    .mapToObj(QueueWaiters::waiterKey);
        } else {
            PriorityIndex index = state.getPrioritiesOrThrow(priority);
            keys = LongStream.range(index.getHead(), index.getTail())
                    .limit(count)
                    .mapToObj(position -> indexKey(priority, position))
                    .map(key -> known.containsKey(key) ? waiterKey(numberIn(key)) : key);
        }
        return keys.filter(key -> !known.containsKey(key)).distinct().toList();
    }

    /** @param value empty if the store has none */
    public void loaded(String key, byte[] value) {
        known.put(key, ByteString.copyFrom(value));
    }

    /** Removes the first waiter of the highest priority, which changes at most two keys. */
    Waiter poll() {
        int priority = highestPriority();
        long number = priority == 0 ? state.getHead() : pollIndex(priority);
        Waiter first = new Waiter(number, ticketOf(number));
        if (number == state.getHead()) {
            write(waiterKey(number), ByteString.EMPTY);
            state.setHead(number + 1);
        } else if (number > state.getHead()) {
            set(number, TOMBSTONE);
        }
        return first;
    }

    private long pollIndex(int priority) {
        PriorityIndex index = state.getPrioritiesOrThrow(priority);
        String key = indexKey(priority, index.getHead());
        long number = numberIn(key);
        write(key, ByteString.EMPTY);
        if (index.getHead() + 1 == index.getTail()) {
            state.removePriorities(priority);
        } else {
            state.putPriorities(
                    priority, index.toBuilder().setHead(index.getHead() + 1).build());
        }
        return number;
    }

    /** The keys to write. Those with an empty value are to be deleted. */
    public Map<String, ByteString> changes() {
        return changes;
    }

    int highestPriority() {
        return state.getPrioritiesCount() == 0
                ? 0
                : Collections.max(state.getPrioritiesMap().keySet());
    }

    private long numberIn(String indexKey) {
        ByteString value = Objects.requireNonNull(known.get(indexKey));
        return value.isEmpty() ? -1 : Long.parseLong(value.toStringUtf8());
    }

    /** An index can have a waiter that a release without priorities has admitted. */
    private Ticket ticketOf(long number) {
        ByteString value = Objects.requireNonNull(known.get(waiterKey(number)));
        try {
            return value.isEmpty() ? TOMBSTONE : Ticket.parseFrom(value);
        } catch (InvalidProtocolBufferException e) {
            throw Refusal.INVALID.exception("a waiter of a queue cannot be read: ", e);
        }
    }

    private void write(String key, ByteString value) {
        known.put(key, value);
        changes.put(key, value);
    }

    private static String waiterKey(long number) {
        return "waiter-" + number;
    }

    private static String indexKey(int priority, long position) {
        return "priority-" + priority + "-" + position;
    }
}
