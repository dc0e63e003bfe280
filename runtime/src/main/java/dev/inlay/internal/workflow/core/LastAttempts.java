package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RetryState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Prepares a history for a {@link RetryPlan}. In a fan-out, some calls are still retried when another has failed for good. Those attempts undo
 * nothing, so each call's last one is moved before that failure, as if it had {@linkplain Replacements overwritten} the others.
 */
final class LastAttempts {

    private LastAttempts() {}

    static History movedBeforeFailure(History history) {
        List<HistoryEvent> events = history.events();
        Map<String, HistoryEvent> lastAttempts = new HashMap<>();
        int lastNewCall = 0;
        for (int i = 0; i < events.size(); i++) {
            HistoryEvent event = events.get(i);
            if (RetryPlan.isWork(event)
                    && (!Replacements.canOverwrite(event, history)
                            || lastAttempts.put(Events.callOf(event), event) == null)) {
                lastNewCall = i;
            }
        }
        int step = 0;
        for (int i = lastNewCall; i < events.size(); i++) {
            step = events.get(i).hasWorkflowStarted() ? i : step;
            if (RetryPlan.isOwnFailure(history, events.get(i))) {
                HistoryEvent task = taskOf(history, events.get(i));
                if (task.equals(lastAttempts.getOrDefault(Events.callOf(task), task))) {
                    return movedBefore(step, history, lastAttempts);
                }
            }
        }
        return history;
    }

    private static History movedBefore(int step, History history, Map<String, HistoryEvent> lastAttempts) {
        List<HistoryEvent> events = history.events();
        History moved = new History();
        events.subList(0, step).forEach(moved::add);
        Set<String> calls = new HashSet<>();
        for (int i = 0; i < step; i++) {
            HistoryEvent task = events.get(i);
            HistoryEvent last = lastAttempts.get(Events.callOf(task));
            if (last != null && moved.openTask(task.getEventId()) != null && moved.task(last.getEventId()) == null) {
                calls.add(Events.callOf(task));
                moved.replace(
                        i,
                        last.toBuilder()
                                .setInlayRetry(RetryState.newBuilder()
                                        .setPlace(Events.placeOf(task))
                                        .setAttempts(last.getTaskScheduled().getInlayRetries() + 1))
                                .build());
            }
        }
        for (HistoryEvent event : events.subList(step, events.size())) {
            HistoryEvent task = taskOf(history, event);
            String call = Events.callOf(task);
            if (!calls.contains(call) || (!Events.isTask(event) && Objects.equals(task, lastAttempts.get(call)))) {
                moved.add(event);
            }
        }
        return moved;
    }

    /** That of a result; otherwise the event itself. */
    private static HistoryEvent taskOf(History history, HistoryEvent event) {
        Integer id = Events.resolvedTask(event);
        return id == null ? event : Objects.requireNonNullElse(history.task(id), event);
    }
}
