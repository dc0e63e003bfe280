package dev.inlay.workflow.internal.core;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.workflow.internal.core.Obligation.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads from a history what the workflow owes. */
public final class Obligations {

    private Obligations() {}

    /**
     * What a commit adds.
     *
     * @param before does not have the commit yet
     */
    public static List<Obligation> of(Instance before, Run run, Commit commit) {
        List<Obligation> owed = new ArrayList<>();
        Set<Integer> resolved = resolvedBy(commit.appended());
        resolved.addAll(resolvedBy(commit.inbox()));
        HistoryEvent end = null;
        boolean isRecursive = false;
        for (HistoryEvent event : commit.appended()) {
            end = event.hasExecutionCompleted() ? event : end;
            isRecursive |= event.getExecutionTerminated().getRecurse();
        }
        for (HistoryEvent event : commit.appended()) {
            if (Events.isTask(event)
                    && !resolved.contains(event.getEventId())
                    && (end == null || !event.hasTimerCreated())) {
                owed.add(begin(run, event));
            }
        }
        if (end != null) {
            Stream<HistoryEvent> open = commit.generation() == before.generation()
                    ? before.history().openTasks()
                    : Stream.empty();
            addEnd(owed, run, end, isRecursive, open.filter(task -> !resolved.contains(task.getEventId())));
        }
        return owed;
    }

    /** Everything that may still be owed. The history does not say what of it was done. */
    public static List<Obligation> all(Instance instance) {
        List<Obligation> owed = new ArrayList<>();
        Run run = instance.run();
        if (run == null) {
            return owed;
        }
        History history = instance.history();
        HistoryEvent end = history.end();
        if (end != null) {
            HistoryEvent termination = history.termination();
            addEnd(
                    owed,
                    run,
                    end,
                    termination != null && termination.getExecutionTerminated().getRecurse(),
                    history.openTasks());
        } else {
            Set<Integer> resolved = resolvedBy(instance.inbox());
            history.openTasks()
                    .filter(task -> !resolved.contains(task.getEventId()))
                    .forEach(task -> owed.add(begin(run, task)));
            owed.addAll(toStart(instance, instance.inbox(), instance.generation()));
        }
        return owed;
    }

    /** What storing these events adds: the timer of a workflow that is to start later. */
    public static List<Obligation> toStart(Instance instance, List<HistoryEvent> events, long generation) {
        HistoryEvent start = Instance.startAmong(events);
        return start != null && start.getExecutionStarted().hasScheduledStartTimestamp()
                ? List.of(new Obligation(
                        Kind.CREATE_START_TIMER,
                        new Run(instance.id(), generation, start.getExecutionStarted()),
                        start))
                : List.of();
    }

    private static Set<Integer> resolvedBy(List<HistoryEvent> events) {
        Set<Integer> resolved = new HashSet<>();
        for (HistoryEvent event : events) {
            Integer task = Events.resolvedTask(event);
            if (task != null) {
                resolved.add(task);
            }
        }
        return resolved;
    }

    private static Obligation begin(Run run, HistoryEvent task) {
        Kind kind = task.hasTaskScheduled()
                ? Kind.RUN_ACTIVITY
                : task.hasTimerCreated() ? Kind.CREATE_TIMER : Kind.START_CHILD;
        return new Obligation(kind, run, task);
    }

    private static void addEnd(
            List<Obligation> owed, Run run, HistoryEvent end, boolean isRecursive, Stream<HistoryEvent> open) {
        open.forEach(task -> {
            if (task.hasTimerCreated()) {
                owed.add(new Obligation(Kind.DELETE_TIMER, run, task));
            } else if (isRecursive && task.hasChildWorkflowInstanceCreated()) {
                owed.add(new Obligation(Kind.TERMINATE_CHILD, run, task));
            }
        });
        if (run.start().hasParentInstance()) {
            owed.add(new Obligation(Kind.TELL_PARENT, run, end));
        }
        owed.add(new Obligation(Kind.SCHEDULE_PURGE, run, end));
    }
}
