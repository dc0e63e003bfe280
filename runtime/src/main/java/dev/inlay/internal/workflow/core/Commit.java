package dev.inlay.internal.workflow.core;

import com.google.protobuf.StringValue;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RecentEvents;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One change of a workflow's state, which is written as a whole or not at all.
 *
 * @param generation a higher one than before begins with an empty history
 * @param appended to the history
 * @param inbox all of it, after the change
 * @param recentEvents for a new generation; null to leave them
 * @param replaced the events of the history that are overwritten, by their indexes; see {@link Replacements}
 */
public record Commit(
        long generation,
        List<HistoryEvent> appended,
        List<HistoryEvent> inbox,
        @Nullable StringValue customStatus,
        @Nullable RecentEvents recentEvents,
        Map<Integer, HistoryEvent> replaced) {

    public Commit(
            long generation,
            List<HistoryEvent> appended,
            List<HistoryEvent> inbox,
            @Nullable StringValue customStatus,
            @Nullable RecentEvents recentEvents) {
        this(generation, appended, inbox, customStatus, recentEvents, Map.of());
    }

    /** Adds events to the inbox. */
    public static Commit store(StoredInstance instance, List<HistoryEvent> events) {
        return new Commit(instance.generation(), List.of(), instance.inbox(), instance.customStatus(), null)
                .withInInbox(events);
    }

    public Commit withInInbox(List<HistoryEvent> events) {
        return events.isEmpty()
                ? this
                : new Commit(
                        generation,
                        appended,
                        Stream.concat(inbox.stream(), events.stream()).toList(),
                        customStatus,
                        recentEvents,
                        replaced);
    }
}
