package dev.inlay.workflow.internal.typed;

import dev.inlay.codec.JsonCodec;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.TaskScheduledEvent;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.internal.Queues;
import dev.inlay.workflow.internal.core.Run;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The steps before and after the code of a workflow that has a queue. It takes the permit of its key first, so that those that wait for a busy
 * key hold up no others. A replay follows the history instead of the settings. Only for the code of the workflow.
 */
final class QueueEntry {

    /** One actor to pass. */
    private record Gate(String id, int concurrency, long intervalMicros) {}

    private final Run run;
    private final Journal journal;
    private final Tasks tasks;
    private final Cancellation cancellation;
    private final JsonCodec codec;

    /** By today's settings. */
    private final List<Gate> gates = new ArrayList<>();

    /** The index of the next one of {@link #gates} to pass. */
    private int nextGate;

    private final List<String> permits;
    private final Set<String> admissions = new HashSet<>();

    /** Signals wait, too, because the {@code @Run} method sets the fields first. */
    private final List<HistoryEvent> deferred = new ArrayList<>();

    private boolean hasEntered;
    private boolean isWaiting;

    /** @param settings null if the workflow has no queue */
    QueueEntry(Run run, String queue, @Nullable QueueSettings settings, RunParts parts, JsonCodec codec) {
        this.run = run;
        this.journal = parts.journal();
        this.tasks = parts.tasks();
        this.cancellation = parts.cancellation();
        this.codec = codec;
        this.permits = new ArrayList<>(run.start().getInlayNotes().getPermitsList());
        this.hasEntered = !run.start().getInlayNotes().getTicket().isEmpty();
        String key = run.start().getTagsMap().get(StartOptions.QUEUE_KEY);
        if (settings == null) {
            return;
        }
        if (key != null && settings.perKey() > 0) {
            gates.add(new Gate(idOf(queue.length() + ":" + queue + key), settings.perKey(), 0));
        }
        if (settings.concurrency() > 0 || !settings.interval().isZero()) {
            gates.add(new Gate(
                    idOf(queue), settings.concurrency(), settings.interval().toNanos() / 1_000));
        }
        nextGate = hasEntered || run.start().getInlaySkipsQueue() ? gates.size() : 0;
    }

    /** Names and keys can have characters that the id of an actor cannot. */
    private static String idOf(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /**
     * Waits for the admission.
     *
     * @throws WorkflowCancellation if the workflow is cancelled meanwhile
     */
    void enter() {
        for (Gate gate = next(); gate != null; gate = next()) {
            if (!hasEntered && !journal.isDecided()) {
                journal.notes().setIsQueued(true);
            }
            hasEntered = true;
            isWaiting = true;
            pass(gate);
        }
        if (isWaiting && !journal.isDecided()) {
            journal.notes().setIsAdmitted(true);
        }
        isWaiting = false;
        journal.events().putBack(deferred);
        if (!permits.isEmpty()) {
            tasks.admitted();
        }
    }

    private @Nullable Gate next() {
        if (!journal.isDecided()) {
            return nextGate < gates.size() ? gates.get(nextGate) : null;
        }
        TaskScheduledEvent recorded = journal.nextRecorded().getTaskScheduled();
        if (!recorded.getName().equals(QueueActivities.ENTER.name())) {
            return null;
        }
        @Nullable Object[] arguments = QueueActivities.ENTER
                .signature()
                .readArguments(recorded.getInput().getValue(), codec);
        return new Gate(String.valueOf(arguments[0]), (Integer) Objects.requireNonNull(arguments[2]), (Long)
                Objects.requireNonNull(arguments[3]));
    }

    private void pass(Gate gate) {
        // The gates before it are left out, too, so that all workflows take their permits in the same order.
        for (int i = nextGate; i < gates.size(); i++) {
            if (gates.get(i).id().equals(gate.id())) {
                nextGate = i + 1;
            }
        }
        permits.add(gate.id());
        Outcome entered = call(QueueActivities.ENTER, gate);
        String admission = Queues.admission(gate.id(), run.ticket());
        cancellation.waitUnlessInterrupted(
                () -> entered.isDone() && (entered.json().equals("true") || admissions.contains(admission)));
        cancellation.throwIfInterrupted();
        if (gate.concurrency() == 0) {
            permits.remove(gate.id());
            leave(gate.id());
        }
    }

    /** Today's limits reach the queue in this way also if no further workflow enters it. */
    private void leave(String id) {
        call(
                QueueActivities.LEAVE,
                gates.stream().filter(gate -> gate.id().equals(id)).findFirst().orElse(new Gate(id, 0, 0)));
    }

    private Outcome call(ActivityMethod activity, Gate gate) {
        Object[] arguments = {gate.id(), run.ticket(), gate.concurrency(), gate.intervalMicros()};
        return tasks.ownActivity(activity, activity.signature().writeArguments(arguments, codec));
    }

    /** Whether a raised event is an admission, or has to wait for one. */
    boolean takes(HistoryEvent event) {
        String name = event.getEventRaised().getName();
        if (name.equals(Queues.ADMITTED)) {
            admissions.add(event.getEventRaised().getInput().getValue());
            return true;
        }
        return isWaiting && !name.equals(Messages.CANCEL) && deferred.add(event);
    }

    /** The workflow ends. It does not wait for these steps, because the queue also checks its holders. */
    void leave() {
        permits.forEach(this::leave);
    }

    /** The workflow continues as new, and keeps its permits. */
    void passOn() {
        if (hasEntered) {
            journal.notes().setTicket(run.ticket()).addAllPermits(permits);
        }
    }
}
