package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RetryState;
import dev.inlay.protocol.internal.workflow.WorkflowStartedEvent;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Stores retries in constant space. A task with a {@link RetryState} overwrites the previous task of its call, whose result is left out. A step
 * that consists of nothing else appends no event.
 *
 * @param replaced by their indexes in the history
 */
record Replacements(List<HistoryEvent> appended, Map<Integer, HistoryEvent> replaced) {

    private static final Pattern CALL_OF_CLASS = Pattern.compile("[0-9a-f-]{36}:\\d+");

    /** @param step its events, from the one that opens it */
    static Replacements of(History past, List<HistoryEvent> step) {
        Map<Integer, HistoryEvent> successors = new HashMap<>();
        for (HistoryEvent event : step) {
            if (event.hasInlayRetry()) {
                successors.put(event.getInlayRetry().getReplacedTask(), event);
            }
        }
        if (successors.isEmpty()) {
            return new Replacements(step, Map.of());
        }
        List<HistoryEvent> history = past.events();
        Map<Integer, HistoryEvent> replaced = new LinkedHashMap<>();
        for (int i = 0; i < history.size(); i++) {
            HistoryEvent successor = Events.isTask(history.get(i))
                    ? successors.get(history.get(i).getEventId())
                    : null;
            if (successor != null) {
                replaced.put(i, successor);
            }
        }
        List<HistoryEvent> rest = step.stream()
                .filter(event -> !event.hasInlayRetry() && !successors.containsKey(Events.resolvedTask(event)))
                .toList();
        boolean staysStalled =
                past.stall() != null && rest.size() == 2 && rest.get(1).hasExecutionStalled();
        boolean staysRunning = past.stall() == null && rest.size() == 1;
        if (!(staysStalled || staysRunning) || hasDecision(rest.get(0).getWorkflowStarted())) {
            return new Replacements(rest, replaced);
        } else if (staysStalled) {
            replaced.put(history.size() - 1, rest.get(1));
        }
        return new Replacements(List.of(), replaced);
    }

    /** Whether the code can replay this attempt with a {@link RetryState}: only a workflow class can, and only without a timer for its timeout. */
    static boolean canOverwrite(HistoryEvent attempt, History history) {
        HistoryEvent next = history.task(attempt.getEventId() + 1);
        boolean hasTimeout = attempt.getRouter().hasTargetAppID()
                && next != null
                && next.getTimerCreated().hasName();
        return !hasTimeout && CALL_OF_CLASS.matcher(Events.callOf(attempt)).matches();
    }

    /** Makes an attempt the first one of its call again, in the place that it has. */
    static HistoryEvent.Builder restartAttempts(HistoryEvent.Builder attempt) {
        attempt.getTaskScheduledBuilder().clearInlayRetries();
        return attempt.setInlayRetry(RetryState.newBuilder()
                .setPlace(Events.placeOf(attempt.build()))
                .setAttempts(1));
    }

    private static boolean hasDecision(WorkflowStartedEvent opening) {
        return opening.hasVersion()
                || opening.getInlayNotes().toBuilder()
                                .clearExecutorVersion()
                                .clearIsHistoryLong()
                                .build()
                                .getSerializedSize()
                        > 0;
    }
}
