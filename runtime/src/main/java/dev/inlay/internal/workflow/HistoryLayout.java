package dev.inlay.internal.workflow;

import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.internal.workflow.core.Commit;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.protocol.internal.workflow.BackendWorkflowState;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Which keys the history of one workflow has. In Dapr's layout each event has a key. A compact history stores the events of a commit as one
 * <i>chunk</i>, under the key of its first event, because a row costs a database far more than a small event. One history can have both.
 *
 * <p>Each method assumes that the changes of the previous one were written. Not thread-safe.
 */
final class HistoryLayout {

    static final String PREFIX = "history-";

    /** No message of protobuf begins with this byte, so a reader that knows no chunks refuses them instead of losing events. */
    private static final byte CHUNK_MARKER = 0;

    private static final byte VERSION = 1;

    /** PostgreSQL compresses or splits larger rows. The limit also keeps it cheap to overwrite one event. */
    private static final int MAX_CHUNK_BYTES = 1_700;

    private final boolean isCompact;

    /** The indexes of the events that are in the chunk of an earlier one. */
    private final BitSet withoutKey = new BitSet();

    /** @param isCompact whether to write chunks. They are always read */
    HistoryLayout(boolean isCompact) {
        this.isCompact = isCompact;
    }

    boolean isCompact() {
        return isCompact;
    }

    /** Ignores the keys within a chunk, which a commit that was never completed can have left. */
    List<HistoryEvent> read(String id, long count, Map<String, StoredValue> values) {
        List<HistoryEvent> events = new ArrayList<>();
        while (events.size() < count) {
            int first = events.size();
            events.addAll(decode(id, key(first), StateEntries.required(id, key(first), values)));
            if (events.size() == first || events.size() > count) {
                throw StateEntries.damaged(id, key(first), "has the wrong number of events", null);
            }
            withoutKey.set(first + 1, events.size());
        }
        return events;
    }

    /** Adds the changes of the history to the three parts of a commit's writes, and returns the new number of events. */
    int write(
            StoredInstance before,
            Commit commit,
            List<StateChange> hidden,
            List<StateChange> atomic,
            List<StateChange> obsolete) {
        List<HistoryEvent> old = before.history().events();
        if (!commit.replaced().isEmpty()) {
            // Each of them is valid without the rest of the commit, and there can be thousands.
            hidden.addAll(replace(old, commit.replaced()));
        }
        int offset = commit.generation() == before.generation() ? old.size() : 0;
        int length = offset + commit.appended().size();
        int first = offset;
        while (first < length) {
            boolean overwrites = first < old.size();
            // A retry keeps most of its history, which may not fit into one transaction. So the old chunks keep their
            // bounds.
            int end = overwrites ? Math.min(endOf(first), length) : length;
            List<HistoryEvent> chunk = commit.appended().subList(first - offset, end - offset);
            if (!overwrites || withoutKey.get(first) || !chunk.equals(old.subList(first, endOf(first)))) {
                chunk = fitting(chunk);
                (overwrites ? atomic : hidden).add(encode(first, chunk));
                withoutKey.clear(first);
                withoutKey.set(first + 1, first + chunk.size());
            }
            first += chunk.size();
        }
        if (length < old.size()) {
            obsolete.addAll(truncate(length, old.size()));
        }
        return length;
    }

    private List<StateChange> replace(List<HistoryEvent> old, Map<Integer, HistoryEvent> replaced) {
        return replaced.keySet().stream()
                .map(withoutKey::previousClearBit)
                .distinct()
                .map(first -> encode(
                        first,
                        IntStream.range(first, endOf(first))
                                .mapToObj(i -> replaced.getOrDefault(i, old.get(i)))
                                .toList()))
                .toList();
    }

    /** Deletes only keys that exist, because some stores refuse to delete others. */
    List<StateChange> truncate(int newLength, int oldLength) {
        List<StateChange> deletions = IntStream.range(newLength, oldLength)
                .filter(i -> !withoutKey.get(i))
                .mapToObj(i -> new StateChange(key(i), null, Map.of()))
                .toList();
        withoutKey.clear(newLength, oldLength);
        return deletions;
    }

    /** The index after the chunk that has this event. */
    private int endOf(int index) {
        return withoutKey.nextClearBit(index + 1);
    }

    /** As many of the first events as share a key, and at least one. */
    private List<HistoryEvent> fitting(List<HistoryEvent> events) {
        int count = 1;
        int bytes = events.get(0).getSerializedSize();
        while (isCompact && count < events.size() && bytes + events.get(count).getSerializedSize() <= MAX_CHUNK_BYTES) {
            bytes += events.get(count++).getSerializedSize();
        }
        return events.subList(0, count);
    }

    private static String key(int index) {
        return StateEntries.key(PREFIX, index);
    }

    private static StateChange encode(int first, List<HistoryEvent> events) {
        if (events.size() == 1) {
            return StateEntries.set(key(first), events.get(0));
        }
        byte[] chunk =
                BackendWorkflowState.newBuilder().addAllHistory(events).build().toByteArray();
        byte[] value = ByteBuffer.allocate(2 + chunk.length)
                .put(CHUNK_MARKER)
                .put(VERSION)
                .put(chunk)
                .array();
        return new StateChange(key(first), StateValue.raw(value), Map.of());
    }

    private static List<HistoryEvent> decode(String id, String key, byte[] value) {
        if (value.length < 2 || value[0] != CHUNK_MARKER) {
            return List.of(StateEntries.parse(HistoryEvent.parser(), id, key, value));
        } else if (value[1] != VERSION) {
            throw new IllegalStateException(
                    "the history of the workflow '" + id + "' has version " + Byte.toUnsignedInt(value[1])
                            + ", but this release knows only version " + VERSION + " (cure: upgrade Inlay)");
        }
        return StateEntries.parse(BackendWorkflowState.parser(), id, key, Arrays.copyOfRange(value, 2, value.length))
                .getHistoryList();
    }
}
