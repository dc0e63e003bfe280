package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.workflow.Queues;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.QueueRoute;
import dev.inlay.internal.workflow.core.QueueRoute.Gate;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.client.QueueActivities;
import dev.inlay.internal.workflow.typed.declaration.ActivityMethod;
import dev.inlay.internal.workflow.typed.declaration.QueueSettings;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.TaskScheduledEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps before and after the code of a workflow that has a queue. A replay follows the history instead of the settings. Only for the
 * code of the workflow.
 */
final class QueueEntry {

    private final WorkflowGeneration run;
    private final Journal journal;
    private final Tasks tasks;
    private final Cancellation cancellation;
    private final Branches branches;
    private final ExecutorVersion version;
    private final JsonCodec codec;

    /** By today's settings. */
    private final List<Gate> gates;

    private final int priority;

    /** The index of the next one of {@link #gates} to pass. */
    private int nextGate;

    private final List<String> permits;
    private final Set<String> admissions = new HashSet<>();

    /** Signals wait, too, because the {@code @Run} method sets the fields first. */
    private final List<HistoryEvent> deferred = new ArrayList<>();

    private boolean hasEntered;
    private boolean isWaiting;
    private boolean isSteppingAside;

    /** @param settings null if the workflow has no queue */
    QueueEntry(
            WorkflowGeneration run, String queue, @Nullable QueueSettings settings, RunParts parts, JsonCodec codec) {
        this.run = run;
        this.journal = parts.journal();
        this.tasks = parts.tasks();
        this.cancellation = parts.cancellation();
        this.branches = parts.branches();
        this.version = parts.version();
        this.codec = codec;
        this.permits = new ArrayList<>(run.start().getInlayNotes().getPermitsList());
        this.hasEntered = !run.start().getInlayNotes().getTicket().isEmpty();
        QueueRoute route =
                settings == null ? null : settings.route(queue, run.start().getTagsMap());
        this.gates = route == null ? List.of() : route.gates();
        this.priority = route == null ? 0 : route.priority();
        nextGate = hasEntered || run.start().getInlaySkipsQueue() ? gates.size() : 0;
    }

    /**
     * Waits for the admission.
     *
     * @param isTimeout whether an event ends the workflow's time
     * @throws WorkflowCancellation if the workflow is cancelled meanwhile
     */
    void enter(Predicate<HistoryEvent> isTimeout) {
        journal.events()
                .letBypassSuspension(event -> isWaiting
                        && !cancellation.isCancelled()
                        && concernsQueue(event)
                        && !isTimeout.test(event)
                        && version.isThird());
        for (Gate gate = next(); gate != null; gate = next()) {
            if (!hasEntered && !journal.isDecided()) {
                journal.notes().setIsQueued(true);
            }
            hasEntered = true;
            isWaiting = true;
            pass(gate);
            if (journal.events().isSuspended()) {
                stepAside(gate);
            }
        }
        if (isWaiting && !journal.isDecided()) {
            journal.notes().setIsAdmitted(true);
        }
        isWaiting = false;
        journal.events().putBack(deferred);
        deferred.clear();
        if (!permits.isEmpty()) {
            tasks.admitted();
        }
    }

    private boolean concernsQueue(HistoryEvent event) {
        return event.hasExecutionResumed()
                ? isSteppingAside
                : Events.resolvedTask(event) != null
                        || event.getEventRaised().getName().equals(Queues.ADMITTED);
    }

    /** A workflow that is suspended when its turn comes returns its permits, and joins the queue again after its resumption. */
    private void stepAside(Gate passed) {
        List<String> held = Stream.concat(permits.stream(), Stream.of(passed.id()))
                .distinct()
                .toList();
        permits.clear();
        isSteppingAside = true;
        // A queue can have two waiters for one workflow, and so admit it again.
        do {
            admissions.clear();
            held.forEach(this::leave);
            cancellation.waitUnlessInterrupted(
                    () -> branches.calls().isEmpty() && (!journal.events().isSuspended() || !admissions.isEmpty()));
            cancellation.throwIfInterrupted();
        } while (!admissions.isEmpty());
        isSteppingAside = false;
        nextGate = 0;
    }

    /** The raised events that the code has not got, because the workflow was not admitted. */
    List<HistoryEvent> deferred() {
        return deferred;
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
        Outcome entered = call(
                QueueActivities.ENTER, gate.id(), run.ticket(), gate.concurrency(), gate.intervalMicros(), priority);
        // A resumed retry has another ticket than the run that has entered.
        String admission = Queues.admission(gate.id(), run.firstExecutionId());
        cancellation.waitUnlessInterrupted(
                () -> entered.isDone() && (isAdmittedAtOnce(entered) || admissions.contains(admission)));
        cancellation.throwIfInterrupted();
        if (gate.concurrency() == 0) {
            permits.remove(gate.id());
            leave(gate.id());
        }
    }

    private boolean isAdmittedAtOnce(Outcome entered) {
        return Boolean.TRUE.equals(QueueActivities.ENTER.signature().readResult(entered.json(), codec));
    }

    /** Today's limits reach the queue in this way also if no further workflow enters it. */
    private void leave(String id) {
        Gate gate =
                gates.stream().filter(each -> each.id().equals(id)).findFirst().orElse(new Gate(id, 0, 0));
        call(QueueActivities.LEAVE, id, run.ticket(), gate.concurrency(), gate.intervalMicros());
    }

    private Outcome call(ActivityMethod activity, Object... arguments) {
        return tasks.ownActivity(activity, activity.signature().writeArguments(arguments, codec), isSteppingAside);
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
