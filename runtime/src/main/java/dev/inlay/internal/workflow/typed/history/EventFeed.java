package dev.inlay.internal.workflow.typed.history;

import dev.inlay.internal.workflow.core.Events;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives the code of a workflow its events in order: those of the history, and then those of each new step. Only for the code of the workflow. */
public final class EventFeed {

    private final Recording recording;
    private final Abort abort;
    private final Runnable onReplayEnd;
    private final Deque<HistoryEvent> fresh = new ArrayDeque<>();

    /** What has come while the workflow is suspended. */
    private final Deque<HistoryEvent> held = new ArrayDeque<>();

    /** The tasks whose results are in the step that is not stored yet. */
    private final Set<Integer> freshResults = new HashSet<>();

    /** Those of the steps so far. */
    final Set<String> reachedPatches = new HashSet<>();

    private Instant now = Instant.EPOCH;
    private Predicate<HistoryEvent> bypassesSuspension = event -> false;
    private boolean isReplaying = true;
    private boolean isSuspended;
    private boolean isHistoryLong;
    private int unacknowledged;

    EventFeed(Recording recording, Abort abort, Runnable onReplayEnd) {
        this.recording = recording;
        this.abort = abort;
        this.onReplayEnd = onReplayEnd;
    }

    public void add(NewEvents step) {
        fresh.addAll(step.events());
        unacknowledged = step.unacknowledged();
        freshResults.clear();
        for (HistoryEvent event : step.events()) {
            Integer task = Events.resolvedTask(event);
            if (task != null) {
                freshResults.add(task);
            }
        }
    }

    /** @param events those that the executor gets during a suspension, or as its end */
    public void letBypassSuspension(Predicate<HistoryEvent> events) {
        bypassesSuspension = events;
    }

    /** The next start, result or raised event; null if there is none yet. */
    public @Nullable HistoryEvent next() {
        while (isSuspended || held.isEmpty()) {
            HistoryEvent event = poll();
            if (event == null) {
                return null;
            } else if (event.hasWorkflowStarted()) {
                now = Events.instant(event.getTimestamp());
                isHistoryLong = event.getWorkflowStarted().getInlayNotes().getIsHistoryLong();
                reachedPatches.addAll(event.getWorkflowStarted().getVersion().getPatchesList());
            } else if (event.hasExecutionSuspended() || event.hasExecutionResumed()) {
                boolean hasResumed = isSuspended && event.hasExecutionResumed();
                isSuspended = event.hasExecutionSuspended();
                if (hasResumed && bypassesSuspension.test(event)) {
                    return event;
                }
            } else if (event.hasExecutionCompleted()) {
                throw abort.mismatch("the history has its end where the code waits");
            } else if (event.hasExecutionStarted() || event.hasEventRaised() || Events.resolvedTask(event) != null) {
                if (isSuspended && bypassesSuspension.test(event)) {
                    return event;
                }
                held.add(event);
            }
        }
        return held.remove();
    }

    private @Nullable HistoryEvent poll() {
        if (isReplaying && recording.events.isEmpty()) {
            onReplayEnd.run();
            isReplaying = false;
        }
        return source().poll();
    }

    private Deque<HistoryEvent> source() {
        return isReplaying ? recording.events : fresh;
    }

    /** The code gets these events next. */
    public void putBack(List<HistoryEvent> events) {
        for (int i = events.size() - 1; i >= 0; i--) {
            held.addFirst(events.get(i));
        }
    }

    /** The code gets the raised events of the current step next, up to a cancellation, and then this result. Returns their number. */
    public int postpone(HistoryEvent result, int maxEvents) {
        List<HistoryEvent> raised = raisedInStep()
                .takeWhile(event -> !Events.isCancellation(event))
                .limit(maxEvents)
                .toList();
        for (HistoryEvent event : raised) {
            if (!held.remove(event)) {
                source().remove(event);
            }
        }
        held.addFirst(result);
        putBack(raised);
        unacknowledged = isReplaying ? unacknowledged : 0;
        return raised.size();
    }

    /** The raised events up to the end of the current step that the code has not seen. */
    public Stream<HistoryEvent> raisedInStep() {
        return Stream.concat(held.stream(), source().stream().takeWhile(event -> !event.hasWorkflowStarted()))
                .filter(HistoryEvent::hasEventRaised);
    }

    /** The raised events that the code has not seen. */
    public List<HistoryEvent> unseen() {
        return Stream.concat(held.stream(), fresh.stream())
                .filter(HistoryEvent::hasEventRaised)
                .toList();
    }

    /** The unseen events at the end of the current step whose senders have no answer yet. */
    public List<HistoryEvent> unacknowledged() {
        return isReplaying
                ? List.of()
                : fresh.stream()
                        .skip(Math.max(0, fresh.size() - unacknowledged))
                        .toList();
    }

    /** Whether the result of this task is not in the history yet. */
    public boolean hasFreshResult(int taskId) {
        return freshResults.contains(taskId);
    }

    public boolean isSuspended() {
        return isSuspended;
    }

    /** Whether a cancellation waits for the end of a suspension. */
    public boolean holdsCancellation() {
        return isSuspended && held.stream().anyMatch(Events::isCancellation);
    }

    Instant now() {
        return now;
    }

    boolean isReplaying() {
        return isReplaying;
    }

    public boolean isHistoryLong() {
        return isHistoryLong;
    }
}
