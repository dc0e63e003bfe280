package dev.inlay.workflow.internal.typed;

import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.workflow.internal.core.Events;
import java.util.HashSet;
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
            version.requireCurrent();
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
        version.requireCurrent();
        awaitSignals(branches);
        return true;
    }

    private void awaitSignals(Branches branches) {
        branches.waitUntil(() -> events.raisedInStep().noneMatch(LastSignals::isSignal));
    }

    /** The run ends, and has no successor. */
    void end(String instanceId) {
        if (!events.unacknowledged().isEmpty()) {
            journal.notes().setUnseenEvents(events.unacknowledged().size());
        }
        if (!journal.isReplaying() && accepted() > 0) {
            LoggerFactory.getLogger("dapr.runtime.wfengine")
                    .warn(
                            "The workflow '{}' has ended before it could handle {} of its signals, which remain in its history",
                            instanceId,
                            accepted());
        }
    }

    /** The unseen signals whose senders cannot be refused. Dapr's API never refuses one. */
    private long accepted() {
        long all = events.raisedInStep().filter(LastSignals::isSignal).count();
        return all == 0
                ? 0
                : all
                        - events.unacknowledged().stream()
                                .filter(event -> event.getEventRaised().hasInlayCall() && isSignal(event))
                                .count();
    }

    /** The caller of an update learns of the end while it waits for the reply. */
    private static boolean isSignal(HistoryEvent raised) {
        EventRaisedEvent event = raised.getEventRaised();
        return event.getInlayCall().getUpdateId().isEmpty()
                && !event.getName().startsWith(WorkflowClass.RESERVED_PREFIX);
    }
}
