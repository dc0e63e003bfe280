package dev.inlay.internal.workflow;

import static dev.inlay.internal.workflow.StateEntries.damaged;
import static dev.inlay.internal.workflow.StateEntries.key;
import static dev.inlay.internal.workflow.StateEntries.parse;
import static dev.inlay.internal.workflow.StateEntries.required;
import static dev.inlay.internal.workflow.StateEntries.set;

import com.google.protobuf.ByteString;
import com.google.protobuf.StringValue;
import com.google.protobuf.UnknownFieldSet;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.internal.workflow.core.Commit;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.protocol.internal.workflow.BackendWorkflowStateMetadata;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RecentEvents;
import dev.inlay.protocol.internal.workflow.WorkflowStartedEvent;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Dapr's keys of a workflow, and their values. {@code metadata} says how many events there are, so keys beyond that do not count. */
final class StateLayout {

    static final String METADATA = "metadata";

    private static final String CUSTOM_STATUS = "customStatus";
    private static final String PROPAGATED_HISTORY = "propagated-history";
    private static final String RECENT_EVENTS = "inlay.recent-events";

    private static final String INBOX = "inbox-";

    static final List<String> OPTIONAL = List.of(CUSTOM_STATUS, PROPAGATED_HISTORY, RECENT_EVENTS);

    /** daprd does not purge the key, and its content matters for minutes. */
    private static final Map<String, String> EXPIRING = Map.of("ttlInSeconds", "3600");

    /** Metadata with more is damaged, and reading its keys would exhaust the heap. */
    private static final int MAX_EVENTS = 1_000_000;

    /** The number of Inlay's own field in the metadata, which daprd skips. */
    private static final int WRITE_ID = 1_000;

    private StateLayout() {}

    /**
     * The writes of a commit. A store with small transactions can take them in three parts.
     *
     * @param hidden can precede the metadata
     * @param atomic are written together with the metadata
     * @param obsolete do not count any more after that
     * @param metadata null to delete it
     */
    record Writes(
            List<StateChange> hidden,
            List<StateChange> atomic,
            List<StateChange> obsolete,
            @Nullable BackendWorkflowStateMetadata metadata) {

        List<StateChange> all() {
            List<StateChange> all = new ArrayList<>(hidden);
            all.addAll(atomic);
            all.addAll(obsolete);
            return all;
        }
    }

    static Writes writes(StoredInstance before, Commit commit, HistoryLayout history) {
        List<StateChange> hidden = new ArrayList<>();
        List<StateChange> atomic = new ArrayList<>();
        List<StateChange> obsolete = new ArrayList<>();
        int oldHistory = before.history().events().size();
        int newHistory = history.write(before, commit, hidden, atomic, obsolete);
        for (int i = before.keptOfInbox(commit); i < commit.inbox().size(); i++) {
            (i < before.inbox().size() ? atomic : hidden)
                    .add(set(key(INBOX, i), commit.inbox().get(i)));
        }
        deleteInbox(obsolete, commit.inbox().size(), before.inbox().size());
        // daprd expects the key beside every history.
        if ((oldHistory == 0 && newHistory > 0 && !history.isCompact())
                || !Objects.equals(before.customStatus(), commit.customStatus())) {
            atomic.add(set(
                    CUSTOM_STATUS,
                    Objects.requireNonNullElse(commit.customStatus(), StringValue.getDefaultInstance())));
        }
        RecentEvents recent = commit.recentEvents();
        if (recent != null && !recent.equals(before.recentEvents())) {
            atomic.add(new StateChange(
                    RECENT_EVENTS,
                    recent.getTimesCount() == 0 ? null : StateValue.raw(recent.toByteArray()),
                    EXPIRING));
        }
        return new Writes(
                hidden,
                atomic,
                obsolete,
                BackendWorkflowStateMetadata.newBuilder()
                        .setGeneration(commit.generation())
                        .setHistoryLength(newHistory)
                        .setInboxLength(commit.inbox().size())
                        .build());
    }

    /** @param writeId is never used again, so no two values are equal */
    static StateValue encode(BackendWorkflowStateMetadata metadata, String writeId) {
        UnknownFieldSet.Field id = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(ByteString.copyFromUtf8(writeId))
                .build();
        return StateValue.raw(metadata.toBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(WRITE_ID, id).build())
                .build()
                .toByteArray());
    }

    /** @param present those of the {@link #OPTIONAL} keys that exist. Some stores refuse to delete others */
    static Writes purge(StoredInstance instance, Set<String> present, HistoryLayout history) {
        List<StateChange> obsolete =
                new ArrayList<>(history.truncate(0, instance.history().events().size()));
        deleteInbox(obsolete, 0, instance.inbox().size());
        List<StateChange> atomic = present.stream()
                .map(key -> new StateChange(key, null, Map.of()))
                .toList();
        return new Writes(List.of(), atomic, obsolete, null);
    }

    private static void deleteInbox(List<StateChange> changes, int from, int to) {
        for (int i = from; i < to; i++) {
            changes.add(new StateChange(key(INBOX, i), null, Map.of()));
        }
    }

    /** Early versions of Dapr wrote JSON. */
    static BackendWorkflowStateMetadata metadata(String id, byte[] bytes) {
        BackendWorkflowStateMetadata metadata;
        if (bytes.length > 0 && bytes[0] == '{') {
            Map<?, ?> fields = Objects.requireNonNull(JsonCodec.standard().decode(bytes, Map.class));
            metadata = BackendWorkflowStateMetadata.newBuilder()
                    .setInboxLength(number(fields, "InboxLength"))
                    .setHistoryLength(number(fields, "HistoryLength"))
                    .setGeneration(number(fields, "Generation"))
                    .build();
        } else {
            metadata = parse(BackendWorkflowStateMetadata.parser(), id, METADATA, bytes);
        }
        if (metadata.getSignatureLength() > 0) {
            throw Refusal.INVALID.exception(
                    "the workflow '" + id
                            + "' has a signed history, which Inlay cannot verify or continue (cure: let daprd finish it): ",
                    null);
        }
        if (Long.compareUnsigned(metadata.getHistoryLength() | metadata.getInboxLength(), 2L * MAX_EVENTS) > 0) {
            throw damaged(id, METADATA, "counts more than " + MAX_EVENTS + " events", null);
        }
        return metadata;
    }

    private static long number(Map<?, ?> fields, String name) {
        return fields.get(name) instanceof Number number ? number.longValue() : 0;
    }

    /** Those that {@link #decode} needs. */
    static List<String> keys(BackendWorkflowStateMetadata metadata) {
        List<String> keys = new ArrayList<>(List.of(CUSTOM_STATUS));
        if (metadata.getGeneration() > 1) {
            keys.add(RECENT_EVENTS);
        }
        IntStream.range(0, (int) metadata.getHistoryLength()).forEach(i -> keys.add(key(HistoryLayout.PREFIX, i)));
        IntStream.range(0, (int) metadata.getInboxLength()).forEach(i -> keys.add(key(INBOX, i)));
        return keys;
    }

    /** @throws IllegalStateException if an event is missing or cannot be read */
    static StoredInstance decode(
            String id, BackendWorkflowStateMetadata metadata, Map<String, StoredValue> values, HistoryLayout layout) {
        StoredValue status = values.get(CUSTOM_STATUS);
        StoredValue recent = values.get(RECENT_EVENTS);
        List<HistoryEvent> history = layout.read(id, metadata.getHistoryLength(), values);
        return new StoredInstance(
                id,
                new Commit(
                        metadata.getGeneration(),
                        history,
                        withUnfinishedStep(history, inbox(id, metadata.getInboxLength(), values)),
                        status == null ? null : customStatus(id, status.value().bytes()),
                        recent == null
                                ? null
                                : parse(
                                        RecentEvents.parser(),
                                        id,
                                        RECENT_EVENTS,
                                        recent.value().bytes())));
    }

    /**
     * daprd can store the first step of a generation without all of its tasks: if another application is not available, or after too many
     * generations in a row. It leaves the old inbox then, whose first event the workflow would skip. In its place, an event without an
     * effect makes the code run again and ask for the missing tasks.
     */
    private static List<HistoryEvent> withUnfinishedStep(List<HistoryEvent> history, List<HistoryEvent> inbox) {
        if (inbox.isEmpty() || history.stream().noneMatch(HistoryEvent::hasExecutionStarted)) {
            return inbox;
        }
        HistoryEvent first = inbox.get(0);
        if (!first.hasExecutionStarted()
                && (Events.resolvedTask(first) == null || history.stream().anyMatch(Events::isTask))) {
            return inbox;
        }
        List<HistoryEvent> mended = new ArrayList<>(inbox);
        mended.set(
                0,
                Events.at(Events.instant(history.get(history.size() - 1).getTimestamp()))
                        .setWorkflowStarted(WorkflowStartedEvent.getDefaultInstance())
                        .build());
        return mended;
    }

    /** Early versions of Dapr wrote JSON. */
    private static @Nullable StringValue customStatus(String id, byte[] bytes) {
        if (bytes.length > 0 && bytes[0] == '"') {
            return StringValue.of(Objects.requireNonNull(JsonCodec.standard().decode(bytes, String.class)));
        }
        return bytes.length == 0 ? null : parse(StringValue.parser(), id, CUSTOM_STATUS, bytes);
    }

    private static List<HistoryEvent> inbox(String id, long count, Map<String, StoredValue> values) {
        return IntStream.range(0, (int) count)
                .mapToObj(i -> key(INBOX, i))
                .map(key -> parse(HistoryEvent.parser(), id, key, required(id, key, values)))
                .toList();
    }
}
