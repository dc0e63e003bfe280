package dev.inlay.internal.workflow.core;

import com.google.protobuf.StringValue;
import dev.inlay.internal.workflow.core.SideEffect.Kind;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.OpenChild;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads from a history which side effects it requires. */
public final class SideEffectPlanner {

    private SideEffectPlanner() {}

    /**
     * What a commit adds.
     *
     * @param before does not have the commit yet
     */
    public static List<SideEffect> of(StoredInstance before, WorkflowGeneration run, Commit commit) {
        List<SideEffect> pending = new ArrayList<>();
        Predicate<HistoryEvent> isOpen = unresolvedBy(
                        Stream.concat(commit.appended().stream(), commit.inbox().stream()))
                .and(task -> commit.generation() != before.generation()
                        || !before.history().hasEarlyResult(task.getEventId()));
        HistoryEvent end = null;
        boolean isRecursive = false;
        Set<Integer> cancelled = new HashSet<>();
        for (HistoryEvent event : commit.appended()) {
            cancelled.addAll(event.getWorkflowStarted().getInlayNotes().getCancelledTimersList());
            end = event.hasExecutionCompleted() ? event : end;
            isRecursive |= event.getExecutionTerminated().getRecurse();
        }
        for (HistoryEvent event : commit.appended()) {
            boolean isNeedless = event.hasTimerCreated() && (end != null || cancelled.contains(event.getEventId()));
            if (Events.isTask(event) && isOpen.test(event) && !isNeedless) {
                pending.add(begin(run, event));
            }
        }
        if (end != null) {
            Stream<HistoryEvent> open = commit.generation() == before.generation()
                    ? before.history().openTasks()
                    : Stream.empty();
            addEnd(pending, run, end, isRecursive, open.filter(isOpen));
        } else {
            for (HistoryEvent event : commit.replaced().values()) {
                if (Events.isTask(event) && !cancelled.contains(event.getEventId())) {
                    pending.add(begin(run, event));
                }
            }
        }
        return pending;
    }

    /** Everything that may still be pending. The history does not say what of it was done. */
    public static List<SideEffect> all(StoredInstance instance) {
        List<SideEffect> pending = new ArrayList<>();
        WorkflowGeneration run = instance.run();
        if (run == null) {
            return pending;
        }
        History history = instance.history();
        HistoryEvent end = history.end();
        if (end != null) {
            addOfLastStep(pending, run, history.events());
            HistoryEvent termination = history.termination();
            addEnd(
                    pending,
                    run,
                    end,
                    termination != null && termination.getExecutionTerminated().getRecurse(),
                    history.openTasks());
        } else {
            history.openTasks()
                    .filter(unresolvedBy(instance.inbox().stream()))
                    .forEach(task -> pending.add(begin(run, task)));
            pending.addAll(toStart(instance, instance.inbox(), instance.generation()));
        }
        return pending;
    }

    /** What storing these events adds: the timer of a workflow that is to start later. */
    public static List<SideEffect> toStart(StoredInstance instance, List<HistoryEvent> events, long generation) {
        HistoryEvent start = StoredInstance.startAmong(events);
        return start != null && start.getExecutionStarted().hasScheduledStartTimestamp()
                ? List.of(new SideEffect(
                        Kind.CREATE_START_TIMER,
                        new WorkflowGeneration(instance.id(), generation, start.getExecutionStarted()),
                        start))
                : List.of();
    }

    /** The inbox can have the result of a task that daprd began before it crashed, which does not fit the task of the repeated step. */
    static Predicate<HistoryEvent> unresolvedBy(Stream<HistoryEvent> events) {
        Map<Integer, List<HistoryEvent>> results = new HashMap<>();
        events.forEach(event -> {
            Integer task = Events.resolvedTask(event);
            if (task != null) {
                results.computeIfAbsent(task, id -> new ArrayList<>()).add(event);
            }
        });
        return task -> results.getOrDefault(task.getEventId(), List.of()).stream()
                .noneMatch(result -> Events.fits(result, task));
    }

    /** A workflow can end with tasks that it does not wait for. */
    private static void addOfLastStep(List<SideEffect> pending, WorkflowGeneration run, List<HistoryEvent> events) {
        for (int i = events.size() - 1; i >= 0 && !events.get(i).hasWorkflowStarted(); i--) {
            if (Events.isTask(events.get(i)) && !events.get(i).hasTimerCreated()) {
                pending.add(begin(run, events.get(i)));
            }
        }
    }

    private static SideEffect begin(WorkflowGeneration run, HistoryEvent task) {
        Kind kind = task.hasTaskScheduled()
                ? Kind.RUN_ACTIVITY
                : task.hasTimerCreated() ? Kind.CREATE_TIMER : Kind.START_CHILD;
        return new SideEffect(kind, run, task);
    }

    private static void addEnd(
            List<SideEffect> pending,
            WorkflowGeneration run,
            HistoryEvent end,
            boolean isRecursive,
            Stream<HistoryEvent> open) {
        open.forEach(task -> {
            if (task.hasTimerCreated()) {
                pending.add(new SideEffect(Kind.DELETE_TIMER, run, task));
            } else if (isRecursive && task.hasChildWorkflowInstanceCreated()) {
                pending.add(new SideEffect(Kind.TERMINATE_CHILD, run, task));
            }
        });
        if (isRecursive
                || end.getExecutionCompleted().getWorkflowStatus()
                        == OrchestrationStatus.ORCHESTRATION_STATUS_CANCELED) {
            for (OpenChild child : run.start().getInlayLineage().getOpenChildrenList()) {
                pending.add(stop(isRecursive ? Kind.TERMINATE_CHILD : Kind.CANCEL_CHILD, child, run, end));
            }
        }
        if (run.start().hasParentInstance()) {
            pending.add(new SideEffect(Kind.TELL_PARENT, run, end));
        }
        if (end.getExecutionCompleted().getWorkflowStatus() == OrchestrationStatus.ORCHESTRATION_STATUS_TERMINATED) {
            pending.add(new SideEffect(Kind.LEAVE_QUEUE, run, end));
        }
        pending.add(new SideEffect(Kind.SCHEDULE_PURGE, run, end));
    }

    /** In the name of the earlier run, by which the child recognizes its parent. */
    private static SideEffect stop(Kind kind, OpenChild child, WorkflowGeneration last, HistoryEvent end) {
        ExecutionStartedEvent.Builder earlier = ExecutionStartedEvent.newBuilder();
        earlier.getWorkflowInstanceBuilder().setExecutionId(StringValue.of(child.getParentExecutionId()));
        HistoryEvent.Builder task =
                HistoryEvent.newBuilder().setEventId(child.getTaskId()).setTimestamp(end.getTimestamp());
        task.getChildWorkflowInstanceCreatedBuilder().setInstanceId(child.getInstanceId());

        return new SideEffect(kind, new WorkflowGeneration(last.instanceId(), 0, earlier.build()), task.build());
    }
}
