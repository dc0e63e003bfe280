package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.ExecutionStalledEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.protocol.internal.workflow.StepNotes;
import dev.inlay.protocol.internal.workflow.StopReason;
import dev.inlay.protocol.internal.workflow.TimerCreatedEvent;
import dev.inlay.protocol.internal.workflow.WorkflowVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The events of one generation of a workflow, with what follows from them. Adding one takes constant time. Not thread-safe. */
public final class History {

    private final List<HistoryEvent> events = new ArrayList<>();
    private final Map<Integer, HistoryEvent> openTasks = new LinkedHashMap<>();
    private final Map<Integer, HistoryEvent> tasks = new HashMap<>();
    private final List<String> patches = new ArrayList<>();

    /** The timers that limit the wait for an event, by its name in upper case. */
    private final Map<String, Deque<Integer>> timeouts = new HashMap<>();

    /** Timers that were cancelled, or whose event has come first. They are open, but nobody needs them. */
    private final Set<Integer> obsoleteTimers = new HashSet<>();

    private final Set<Integer> earlyResults = new HashSet<>();
    private final Set<Integer> refusedChildren = new HashSet<>();
    private final Map<String, String> tags = new HashMap<>();
    private final Map<Integer, StopReason> stops = new HashMap<>();
    private @Nullable HistoryEvent start;
    private @Nullable HistoryEvent end;
    private @Nullable HistoryEvent termination;
    private @Nullable String version;
    private boolean isSuspended;
    private boolean isQueued;
    private boolean holdsCancellation;
    private long refusedSignal;
    private int nextId;
    private int stallsInARow;
    private long bytes;
    private long bytesAtCancellation;
    private int lastReplacement;

    /** @return the timers that the event has made obsolete */
    List<HistoryEvent> add(HistoryEvent event) {
        events.add(event);
        stallsInARow = event.hasExecutionStalled() ? stallsInARow + 1 : 0;
        bytes += Events.size(event);
        nextId = Math.max(nextId, event.getEventId() + 1);
        if (bytesAtCancellation == 0 && isCancelledBy(event)) {
            bytesAtCancellation = bytes;
        }
        Integer resolved = Events.resolvedTask(event);
        if (resolved != null) {
            if (openTasks.remove(resolved) == null && !tasks.containsKey(resolved)) {
                earlyResults.add(resolved);
            }
            obsoleteTimers.remove(resolved);
        } else if (Events.isTask(event)) {
            if (!hasEarlyResult(event.getEventId())) {
                openTasks.put(event.getEventId(), event);
            }
            addTask(event);
        }
        switch (event.getEventTypeCase()) {
            case EXECUTIONSTARTED -> {
                if (start == null) {
                    start = event;
                    event.getExecutionStarted().getTagsMap().forEach(tags::putIfAbsent);
                }
            }
            case EXECUTIONCOMPLETED -> end = end == null ? event : end;
            case EXECUTIONTERMINATED -> termination = termination == null ? event : termination;
            case EXECUTIONSUSPENDED -> isSuspended = true;
            case EXECUTIONRESUMED -> {
                isSuspended = false;
                holdsCancellation = false;
            }
            case WORKFLOWSTARTED -> {
                addVersion(event.getWorkflowStarted().getVersion());
                return addNotes(event.getWorkflowStarted().getInlayNotes());
            }
            case CHILDWORKFLOWINSTANCEFAILED -> {
                if (Events.refusesChild(event)) {
                    refusedChildren.add(event.getChildWorkflowInstanceFailed().getTaskScheduledId());
                }
            }
            case TIMERCREATED -> addTimeout(event);
            case EVENTRAISED -> {
                holdsCancellation |= isSuspended && Events.isCancellation(event);
                return endTimeout(event.getEventRaised().getName());
            }
            default -> {}
        }
        return List.of();
    }

    private void addTask(HistoryEvent task) {
        tasks.put(task.getEventId(), task);
        if (task.hasInlayRetry()) {
            lastReplacement = Math.max(lastReplacement, task.getEventId());
        }
    }

    /** See {@link Replacements}. */
    void replace(int index, HistoryEvent event) {
        HistoryEvent previous = events.set(index, event);
        bytes += Events.size(event) - Events.size(previous);
        if (Events.isTask(event)) {
            tasks.remove(previous.getEventId());
            openTasks.remove(previous.getEventId());
            openTasks.put(event.getEventId(), event);
            nextId = Math.max(nextId, event.getEventId() + 1);
            addTask(event);
        }
    }

    /** Whether the task with this id has had its result, and a retry has overwritten it. */
    boolean isReplaced(int id) {
        return id < lastReplacement && !tasks.containsKey(id);
    }

    /** The attempts that the code no longer wants, by their task ids. */
    Map<Integer, StopReason> stops() {
        return stops;
    }

    /** Whether the event is a cancellation or the workflow's timeout. */
    boolean isCancelledBy(HistoryEvent event) {
        HistoryEvent timer =
                event.hasTimerFired() ? tasks.get(event.getTimerFired().getTimerId()) : null;
        return timer == null
                ? Events.isCancellation(event)
                : timer.getTimerCreated().getName().equals(Events.DEADLINE);
    }

    /** 0 if the workflow is not cancelled. */
    long bytesAtCancellation() {
        return bytesAtCancellation;
    }

    private List<HistoryEvent> addNotes(StepNotes notes) {
        refusedSignal = notes.getRefusedSignal();
        stops.putAll(notes.getStoppedTasksMap());
        tags.putAll(notes.getTagsMap());
        isQueued = notes.getIsQueued() || (isQueued && !notes.getIsAdmitted());
        if (notes.getCancelledTimersCount() == 0) {
            return List.of();
        }
        obsoleteTimers.addAll(notes.getCancelledTimersList());
        return notes.getCancelledTimersList().stream()
                .map(openTasks::get)
                .filter(Objects::nonNull)
                .toList();
    }

    private void addVersion(WorkflowVersion added) {
        patches.addAll(added.getPatchesList());
        if (version == null && added.hasName()) {
            version = added.getName();
        }
    }

    /** Older SDKs give a timeout no origin, but the name of its event. */
    private void addTimeout(HistoryEvent event) {
        TimerCreatedEvent timer = event.getTimerCreated();
        boolean isNamedOnly = timer.hasName() && timer.getOriginCase() == TimerCreatedEvent.OriginCase.ORIGIN_NOT_SET;
        if (timer.hasExternalEvent() || isNamedOnly) {
            String name =
                    isNamedOnly ? timer.getName() : timer.getExternalEvent().getName();
            timeouts.computeIfAbsent(name.toUpperCase(Locale.ROOT), absent -> new ArrayDeque<>())
                    .add(event.getEventId());
        }
    }

    private List<HistoryEvent> endTimeout(String eventName) {
        Deque<Integer> waiting = timeouts.get(eventName.toUpperCase(Locale.ROOT));
        while (waiting != null && !waiting.isEmpty()) {
            HistoryEvent timer = openTasks.get(waiting.remove());
            if (timer != null) {
                obsoleteTimers.add(timer.getEventId());
                return List.of(timer);
            }
        }
        return List.of();
    }

    /** A view. */
    public List<HistoryEvent> events() {
        return Collections.unmodifiableList(events);
    }

    /** The task with this id, if it has no result yet. */
    public @Nullable HistoryEvent openTask(int id) {
        return openTasks.get(id);
    }

    /** The task with this id, with or without a result. */
    @Nullable HistoryEvent task(int id) {
        return tasks.get(id);
    }

    /** Whether the history had the result before the task, as after a step that daprd has stored in part. */
    boolean hasEarlyResult(int id) {
        return earlyResults.contains(id);
    }

    /** Whether the child of this task was not started. Its id may belong to another workflow. */
    public boolean isRefusedChild(int id) {
        return refusedChildren.contains(id);
    }

    /** The tasks whose results the workflow may be waiting for. */
    public Stream<HistoryEvent> openTasks() {
        return openTasks.values().stream().filter(task -> !obsoleteTimers.contains(task.getEventId()));
    }

    @Nullable HistoryEvent start() {
        return start;
    }

    /** Null while the workflow has not ended. */
    public @Nullable HistoryEvent end() {
        return end;
    }

    @Nullable HistoryEvent termination() {
        return termination;
    }

    /** Null unless the workflow is stalled. */
    public @Nullable ExecutionStalledEvent stall() {
        HistoryEvent last = events.isEmpty() ? null : events.get(events.size() - 1);
        return last != null && last.hasExecutionStalled() ? last.getExecutionStalled() : null;
    }

    /** Whether the workflow waits for its admission. */
    public boolean isQueued() {
        return isQueued;
    }

    boolean isSuspended() {
        return isSuspended;
    }

    /** Whether a cancellation waits for the end of a suspension. */
    boolean holdsCancellation() {
        return holdsCancellation;
    }

    /** The fingerprint of the signal that the last step has refused; 0 if there is none. */
    long refusedSignal() {
        return refusedSignal;
    }

    int stallsInARow() {
        return stallsInARow;
    }

    Map<String, String> tags() {
        return tags;
    }

    @Nullable String version() {
        return version;
    }

    List<String> patches() {
        return patches;
    }

    /** The id that the next action would have. */
    int nextId() {
        return nextId;
    }

    long bytes() {
        return bytes;
    }

    OrchestrationStatus status() {
        if (end != null) {
            return end.getExecutionCompleted().getWorkflowStatus();
        } else if (stall() != null) {
            return OrchestrationStatus.ORCHESTRATION_STATUS_STALLED;
        } else if (start == null || (isQueued && !isSuspended)) {
            return OrchestrationStatus.ORCHESTRATION_STATUS_PENDING;
        }
        return isSuspended
                ? OrchestrationStatus.ORCHESTRATION_STATUS_SUSPENDED
                : OrchestrationStatus.ORCHESTRATION_STATUS_RUNNING;
    }
}
