package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.typed.history.Abort;
import dev.inlay.internal.workflow.typed.history.Corrections;
import dev.inlay.internal.workflow.typed.history.EventFeed;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.internal.workflow.typed.history.Recording;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Keeps a run from ending before it has seen a signal that was accepted. A sender that still waits is refused instead. Only for the code of the
 * workflow.
 */
final class LastSignals {

    /** Stands for the start among the ids of postponed results. */
    private static final int START = -1;

    private final Journal journal;
    private final EventFeed events;
    private final Recording recording;
    private final ExecutorVersion version;
    private final Abort abort;
    private Set<Integer> toPostpone = new HashSet<>();
    private final Set<Integer> postponed = new HashSet<>();

    /** The task whose result the code has got last; null after another event. */
    private @Nullable Integer lastResult;

    /** Negative until that method begins. */
    private long eventsInRunMethod = Long.MIN_VALUE;

    LastSignals(Journal journal, Recording recording, ExecutorVersion version, Abort abort) {
        this.journal = journal;
        this.events = journal.events();
        this.recording = recording;
        this.version = version;
        this.abort = abort;
    }

    void beginStep(Corrections corrections) {
        toPostpone = corrections.postponed();
    }

    /** For each event, before the code gets it. Returns whether it is a result that now comes after later signals. */
    boolean postpones(HistoryEvent event) {
        Integer task = Events.resolvedTask(event);
        lastResult = task;
        eventsInRunMethod++;
        if (task == null || !isToPostpone(task)) {
            return false;
        }
        int count = events.postpone(event, recording.postponedResults.getOrDefault(task, Integer.MAX_VALUE));
        record(task, count);
        return true;
    }

    /** A {@code @Run} method that would return without ever waiting gets the signal of {@code signalWithStart} before it begins. */
    void beforeRunMethod(Branches branches) {
        if (isToPostpone(START)) {
            record(START, 0);
            awaitSignals(branches);
        }
        eventsInRunMethod = 0;
        lastResult = events.raisedInStep()
                        .anyMatch(event -> event.getEventRaised().getInlayCall().getIsWithStart())
                ? START
                : null;
    }

    /** A method that fails before that, as for an invalid argument, has not set the fields that signal methods need. */
    boolean hasWaited() {
        return !Objects.equals(lastResult, START);
    }

    private boolean isToPostpone(int task) {
        return (toPostpone.contains(task) || recording.postponedResults.containsKey(task)) && postponed.add(task);
    }

    private void record(int task, int count) {
        if (!journal.isReplaying()) {
            journal.notes().putPostponedResults(task, count);
        }
    }

    /**
     * If a result has ended the code, the step is taken again as if the signals had come just before that result. The code then sees them while it
     * can still act.
     */
    void retakeStepIfNeeded() {
        if (version.awaitsSignals()
                && !journal.isReplaying()
                && lastResult != null
                && accepted() > 0
                && !postponed.contains(lastResult)) {
            toPostpone.add(lastResult);
            throw abort.raise(new Branches.Restart());
        }
    }

    /** Runs the methods of the remaining signals after the {@code @Run} method has returned. Returns whether there were any. */
    boolean deliver(Branches branches) {
        retakeStepIfNeeded();
        if (!version.awaitsSignals() || accepted() == 0) {
            return false;
        }
        awaitSignals(branches);
        return true;
    }

    /** The same after the run has failed, unless it has never waited. Version 2 of the executor drops these signals. */
    boolean deliverAfterFailure(Branches branches) {
        if (eventsInRunMethod <= 0 || accepted() == 0 || !version.isThird()) {
            return false;
        }
        awaitSignals(branches);
        return true;
    }

    private void awaitSignals(Branches branches) {
        branches.waitUntil(() -> events.raisedInStep().noneMatch(Events::isSignal));
    }

    /**
     * The run ends, and has no successor.
     *
     * @param deferred the events that have waited in vain for the admission by a queue
     */
    void end(String instanceId, List<HistoryEvent> deferred) {
        if (!events.unacknowledged().isEmpty()) {
            journal.notes()
                    .setUnseenEvents(journal.notes().getUnseenEvents()
                            + events.unacknowledged().size());
        }
        long unhandled = accepted() + deferred.stream().filter(Events::isSignal).count();
        if (!journal.isReplaying() && unhandled > 0) {
            LoggerFactory.getLogger(LastSignals.class)
                    .warn(
                            "The workflow '{}' has ended before it could handle {} of its signals, which remain in its history",
                            instanceId,
                            unhandled);
        }
    }

    /** The unseen signals whose senders cannot be refused. Dapr's API never refuses one. The caller of an update learns of the end instead of a reply. */
    private long accepted() {
        long all = events.raisedInStep().filter(Events::isSignal).count();
        return all == 0
                ? 0
                : all
                        - events.unacknowledged().stream()
                                .filter(event -> event.getEventRaised().hasInlayCall() && Events.isSignal(event))
                                .count();
    }
}
