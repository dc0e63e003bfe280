package dev.inlay.workflow.internal;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.workflow.internal.core.Episode;
import dev.inlay.workflow.internal.core.Instance;
import dev.inlay.workflow.internal.core.Run;
import dev.inlay.workflow.internal.core.Step;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Decides when the code of a workflow runs, one step at a time. Only for tasks of the activation's {@link Serial}. */
final class Steps {

    private final WorkflowActor.Parts parts;
    private final Supplier<Instance> instance;
    private final Mailbox mailbox;
    private final Executor serial;
    private @Nullable RunningStep running;

    /** The code is stalled or has no worker. It is tried again when the guard fires, or a worker connects. */
    private boolean isPaused;

    /** An earlier activation has not finished the step for the inbox. */
    private boolean isRepetition;

    /** A step has missed an event, and is taken again. Further raised events wait, so that it cannot miss another one. */
    private boolean isCatchingUp;

    private boolean isAheadSkipped;

    /** The scheduled start that has been due, by its reminder or by the clock. */
    private @Nullable Instant dueStart;

    Steps(WorkflowActor.Parts parts, Supplier<Instance> instance, Mailbox mailbox, Executor serial) {
        this.parts = parts;
        this.instance = instance;
        this.mailbox = mailbox;
        this.serial = serial;
    }

    void loaded() {
        Instance stored = instance.get();
        isRepetition = !stored.inbox().isEmpty()
                && stored.history().stall() == null
                && stored.scheduledStart(stored.inbox()) == null;
    }

    @Nullable RunningStep running() {
        return running;
    }

    boolean isRunning() {
        return running != null;
    }

    /**
     * Begins a step, if none is running and there are events for one.
     *
     * @param ahead see {@link RunningStep#start}
     */
    void begin(Function<Step, Mono<List<HistoryEvent>>> ahead) {
        if (running != null && running.isReady() && isOutdated(running.step())) {
            cancel();
            isCatchingUp = true;
        }
        if (running != null || (isCatchingUp && parts.writesDaprReminders() && mailbox.hasAccepted())) {
            return;
        }
        isAheadSkipped = false;
        List<HistoryEvent> pending = pending();
        boolean terminates = Step.terminates(pending);
        if (pending.isEmpty() || !isDue(pending) || (isPaused && !terminates)) {
            isCatchingUp = false;
            return;
        }
        Step step =
                new Step(instance.get(), pending, parts.rules(), parts.time().now(), isCatchingUp);
        running = new RunningStep(step, terminates, serial, parts);
        Episode episode = step.episode();
        Function<Step, Mono<List<HistoryEvent>>> unlessOutdated = decided -> {
            isAheadSkipped = parts.writesDaprReminders() && decided.misses(accepted());
            return isAheadSkipped ? Mono.just(List.of()) : ahead.apply(decided);
        };
        if (isRepetition && episode != null) {
            running.startAfter(parts.workers().beforeRepeating(episode), unlessOutdated, () -> finish(true));
        } else {
            running.start(unlessOutdated, () -> finish(true));
        }
    }

    /** With Dapr's reminders, a step is final once its obligations have begun. */
    private boolean isOutdated(Step step) {
        return parts.writesDaprReminders()
                ? isAheadSkipped
                : step.misses(instance.get().inbox());
    }

    /** Whether a raised event must wait for the next commit, which could otherwise drop it from the inbox. */
    boolean holdsRaisedEvents() {
        if (isCatchingUp || !parts.writesDaprReminders()) {
            return isCatchingUp;
        } else if (running != null && running.step().episode() == null) {
            return running.step().endsByEmbeddedCode();
        }
        // The step of an earlier activation may have told the parent of its end, which a further signal could change.
        Run run = instance.get().run();
        return isRepetition && !isPaused && run != null && parts.workers().embedsWorkflow(run.name());
    }

    void finish(boolean pauses) {
        isCatchingUp = false;
        isRepetition &= running != null && !running.hasBegun();
        running = null;
        isPaused = pauses;
    }

    void cancel() {
        if (running != null) {
            running.cancel();
            running = null;
        }
    }

    void resume() {
        isPaused = false;
    }

    void reminderFired(String reminder) {
        resume();
        if (running != null) {
            running.reportIfSlow();
        }
        Instant start = instance.get().scheduledStart(instance.get().inbox());
        Run run = instance.get().run();
        // As for a timer, the clock of the scheduler decides.
        if (start != null && run != null && reminder.equals(Reminders.startName(run))) {
            dueStart = start;
        }
    }

    /** A start that has been due stays so when the clock is set back, because it may have no reminder. */
    boolean hasReached(Instant start) {
        if (!start.isAfter(parts.time().now())) {
            dueStart = start;
        }
        return start.equals(dueStart);
    }

    /** Whether a termination waits for the code. */
    boolean delayTermination() {
        return running != null && !running.terminates() && !running.isReady() && Step.terminates(pending());
    }

    boolean delayBeginning() {
        return running != null && running.delaysBeginning();
    }

    boolean isInboxDue() {
        return !instance.get().inbox().isEmpty() && isDue(instance.get().inbox());
    }

    private List<HistoryEvent> pending() {
        return parts.writesDaprReminders() ? instance.get().inbox() : accepted();
    }

    private List<HistoryEvent> accepted() {
        List<HistoryEvent> inbox = instance.get().inbox();
        return !mailbox.hasAccepted()
                ? inbox
                : Stream.concat(inbox.stream(), mailbox.acceptedEvents().stream())
                        .toList();
    }

    private boolean isDue(List<HistoryEvent> pending) {
        Instant start = instance.get().scheduledStart(pending);
        return start == null || hasReached(start) || Step.terminates(pending);
    }
}
