package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.protocol.internal.workflow.CreateTimerAction;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.StepNotes;
import dev.inlay.protocol.internal.workflow.TimerCreatedEvent;
import dev.inlay.protocol.internal.workflow.TimerOriginCreateTimer;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The timer that limits a workflow with all its runs, as the first task of each. A replay follows the history instead of the settings. Only for the
 * code of the workflow.
 */
final class Deadline {

    private final StepNotes given;
    private final RunParts parts;

    /** Since the epoch; 0 if there is none. */
    private long dueMillis;

    private boolean isOpen;
    private int timer;

    Deadline(WorkflowGeneration run, RunParts parts) {
        this.given = run.start().getInlayNotes();
        this.parts = parts;
    }

    void begin() {
        Journal journal = parts.journal();
        Duration left = journal.isDecided() ? recorded(journal) : planned(journal.now());
        if (left != null) {
            dueMillis = journal.now().plus(left).toEpochMilli();
            isOpen = true;
            timer = parts.dispatcher()
                    .beginTimer(
                            left,
                            CreateTimerAction.newBuilder()
                                    .setName(Events.DEADLINE)
                                    .setCreateTimer(TimerOriginCreateTimer.getDefaultInstance()),
                            this::expire);
            // A workflow that keeps continuing as new would never wait for the timer.
            if (left.compareTo(Duration.ZERO) <= 0) {
                throw Cancellation.timeout();
            }
        }
    }

    private void expire() {
        isOpen = false;
        parts.cancellation().timeOut();
    }

    boolean isFiredBy(HistoryEvent event) {
        return isOpen && event.hasTimerFired() && event.getTimerFired().getTimerId() == timer;
    }

    /** Whether its timer is running. */
    boolean isOpen() {
        return isOpen;
    }

    private static @Nullable Duration recorded(Journal journal) {
        TimerCreatedEvent next = journal.nextRecorded().getTimerCreated();
        return next.getName().equals(Events.DEADLINE)
                ? Duration.between(journal.now(), Events.instant(next.getFireAt()))
                : null;
    }

    private @Nullable Duration planned(Instant now) {
        if (given.getDeadlineMillis() > 0) {
            return Duration.between(now, Instant.ofEpochMilli(given.getDeadlineMillis()));
        }
        return given.getTimeoutMillis() > 0
                ? Duration.ofMillis(given.getTimeoutMillis())
                : parts.type().timeout();
    }

    /** The workflow continues as new. */
    void passOn() {
        parts.journal().notes().setDeadlineMillis(dueMillis);
    }
}
