package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RecentEvents;
import dev.inlay.protocol.internal.workflow.UpdateReply;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Uses the id of a workflow that has ended for another one. That still recognizes what the senders of its predecessors repeat. */
public final class Restart {

    /** Of the replies that the new run keeps, beside the last one. */
    private static final int MAX_CARRIED_BYTES = 64 << 10;

    private Restart() {}

    public static Commit of(StoredInstance ended, HistoryEvent start, Instant now) {
        RecentEvents recent = ended.raised().recent(List.of(), now).toBuilder()
                .addFingerprints(RaisedEvents.fingerprint(start))
                .addTimes(now.getEpochSecond())
                .build();
        return new Commit(ended.generation() + 1, List.of(), List.of(Lineages.replacing(ended, start)), null, recent);
    }

    /** For {@link WithStart}. It can follow the end at once, when the senders of the last updates have not read their replies yet. */
    public static Commit withCall(StoredInstance ended, HistoryEvent start, HistoryEvent call, Instant now) {
        List<UpdateReply> replies = replies(ended).toList();
        HistoryEvent.Builder next = start.toBuilder();
        if (!replies.isEmpty()) {
            int first = replies.size() - 1;
            for (int bytes = 0;
                    first > 0 && bytes + replies.get(first - 1).getSerializedSize() <= MAX_CARRIED_BYTES;
                    first--) {
                bytes += replies.get(first - 1).getSerializedSize();
            }
            next.getExecutionStartedBuilder()
                    .getInlayNotesBuilder()
                    .addAllReplies(replies.subList(first, replies.size()));
        }
        return new Commit(
                ended.generation() + 1,
                List.of(),
                List.of(next.build(), call),
                null,
                ended.raised().recent(List.of(), now));
    }

    /** The replies to updates that a run has inherited or given, the oldest first. */
    public static Stream<UpdateReply> replies(StoredInstance instance) {
        return Stream.concat(
                        Stream.ofNullable(instance.run()).map(run -> run.start().getInlayNotes()),
                        instance.history().events().stream()
                                .map(event -> event.getWorkflowStarted().getInlayNotes()))
                .flatMap(notes -> notes.getRepliesList().stream());
    }
}
