package dev.inlay.internal.workflow.core;

import com.google.protobuf.StringValue;
import dev.inlay.protocol.internal.workflow.ExecutionCompletedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RecentEvents;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What is stored of a workflow. It changes only by a {@link Commit} that has been written. Not thread-safe. */
public final class StoredInstance {

    private final String id;
    private long generation;
    private History history = new History();
    private List<HistoryEvent> inbox = List.of();
    private @Nullable StringValue customStatus;
    private RecentEvents recentEvents = RecentEvents.getDefaultInstance();
    private RaisedEvents raised = new RaisedEvents(recentEvents);

    /** A workflow that does not exist. */
    public StoredInstance(String id) {
        this.id = id;
        this.generation = 1;
    }

    /** @param stored everything, as one commit */
    public StoredInstance(String id, Commit stored) {
        this.id = id;
        this.generation = stored.generation();
        apply(stored);
    }

    /** @return the timers that the commit has made obsolete */
    public List<HistoryEvent> apply(Commit commit) {
        List<HistoryEvent> obsolete = new ArrayList<>();
        if (commit.generation() != generation) {
            generation = commit.generation();
            history = new History();
        }
        if (commit.recentEvents() != null) {
            recentEvents = commit.recentEvents();
            raised = new RaisedEvents(recentEvents);
        }
        commit.replaced().forEach(history::replace);
        for (HistoryEvent event : commit.appended()) {
            obsolete.addAll(history.add(event));
            raised.add(event);
        }
        commit.inbox().subList(keptOfInbox(commit), commit.inbox().size()).forEach(raised::add);
        inbox = commit.inbox();
        customStatus = commit.customStatus();
        return obsolete;
    }

    /** How many events a commit leaves in their places of the inbox. */
    public int keptOfInbox(Commit commit) {
        int kept = 0;
        while (kept < Math.min(inbox.size(), commit.inbox().size())
                && inbox.get(kept).equals(commit.inbox().get(kept))) {
            kept++;
        }
        return kept;
    }

    public String id() {
        return id;
    }

    public long generation() {
        return generation;
    }

    public History history() {
        return history;
    }

    /** The events that the workflow's code has not seen yet. */
    public List<HistoryEvent> inbox() {
        return inbox;
    }

    public @Nullable StringValue customStatus() {
        return customStatus;
    }

    public RecentEvents recentEvents() {
        return recentEvents;
    }

    RaisedEvents raised() {
        return raised;
    }

    public boolean exists() {
        return !inbox.isEmpty() || !history.events().isEmpty();
    }

    /** Whether events wait behind a stall. A workflow that is stalled only because it retries an activity slowly still takes its steps. */
    public boolean isBlocked() {
        return history.stall() != null && !inbox.isEmpty();
    }

    public boolean hasEnded() {
        return history.end() != null;
    }

    /**
     * Whether the workflow has this activity, and its result.
     *
     * @param of the generation of the activity
     */
    public boolean hasResultOf(HistoryEvent task, long of) {
        Integer id = task.getEventId();
        HistoryEvent stored = history.task(id);
        if (stored == null) {
            return of == generation && history.isReplaced(id);
        }
        return of == generation
                && Events.isSameActivity(task, stored)
                && (history.openTask(id) == null
                        || inbox.stream().anyMatch(event -> id.equals(Events.resolvedTask(event))));
    }

    /** About how much memory the events take. */
    public long bytes() {
        return history.bytes() + Events.size(inbox);
    }

    /** The event that has started this generation, or will; null if there is none. */
    public @Nullable HistoryEvent start() {
        HistoryEvent start = history.start();
        return start == null ? startAmong(inbox) : start;
    }

    static @Nullable HistoryEvent startAmong(List<HistoryEvent> events) {
        return Events.first(events, HistoryEvent::hasExecutionStarted);
    }

    /** When a workflow that has not begun may begin; null for at once. */
    public @Nullable Instant scheduledStart(List<HistoryEvent> pending) {
        HistoryEvent start = history.start() == null ? startAmong(pending) : null;
        return start != null && start.getExecutionStarted().hasScheduledStartTimestamp()
                ? Events.instant(start.getExecutionStarted().getScheduledStartTimestamp())
                : null;
    }

    /** Null if the workflow does not exist. */
    public @Nullable WorkflowGeneration run() {
        HistoryEvent start = start();
        return start == null ? null : new WorkflowGeneration(id, generation, start.getExecutionStarted());
    }

    /** Those of the start, and those that the code has set. */
    public Map<String, String> tags() {
        HistoryEvent start = start();
        return history.start() == null && start != null
                ? start.getExecutionStarted().getTagsMap()
                : Map.copyOf(history.tags());
    }

    /** The status of a workflow that exists. */
    public WorkflowMetadata metadata() {
        WorkflowMetadata.Builder metadata =
                WorkflowMetadata.newBuilder().setInstanceId(id).setRuntimeStatus(history.status());
        HistoryEvent start = start();
        if (start != null) {
            describeStart(
                    metadata.setCreatedAt(start.getTimestamp()).setLastUpdatedAt(start.getTimestamp()),
                    start.getExecutionStarted());
        }
        List<HistoryEvent> events = history.events();
        if (!events.isEmpty()) {
            metadata.setStartedAt(events.get(0).getTimestamp())
                    .setLastUpdatedAt(events.get(events.size() - 1).getTimestamp());
        }
        HistoryEvent end = history.end();
        if (end != null) {
            describeEnd(metadata.setCompletedAt(end.getTimestamp()), end.getExecutionCompleted());
        }
        if (customStatus != null) {
            metadata.setCustomStatus(customStatus);
        }
        String version = history.version();
        if (version != null) {
            metadata.setVersion(StringValue.of(version));
        }
        return metadata.build();
    }

    private static void describeStart(WorkflowMetadata.Builder metadata, ExecutionStartedEvent start) {
        metadata.setName(start.getName())
                .setParentInstanceId(
                        start.getParentInstance().getWorkflowInstance().getInstanceId());
        if (start.hasInput()) {
            metadata.setInput(start.getInput());
        }
        if (!start.getParentInstance().getAppID().isEmpty()) {
            metadata.setParentAppId(StringValue.of(start.getParentInstance().getAppID()));
        }
    }

    private static void describeEnd(WorkflowMetadata.Builder metadata, ExecutionCompletedEvent end) {
        if (end.hasResult()) {
            metadata.setOutput(end.getResult());
        }
        if (end.hasFailureDetails()) {
            metadata.setFailureDetails(end.getFailureDetails());
        }
    }
}
