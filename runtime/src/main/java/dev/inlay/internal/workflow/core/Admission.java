package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.MethodCall;
import dev.inlay.protocol.internal.workflow.ParentInstanceInfo;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which events a workflow gets. Senders repeat an event until it is acknowledged, and results can come from earlier runs. It is
 * valid until the next commit. Not thread-safe.
 */
public final class Admission {

    /** What becomes of an event. */
    public enum Verdict {
        ACCEPT,
        /** Is acknowledged without an effect. */
        DROP,
        /** The next commit decides. */
        HOLD,
        /** Starts another workflow in the place of one that has ended. */
        RESTART
    }

    private final StoredInstance instance;
    private final long maxBytes;

    /** Task ids and fingerprints of raised events. */
    private final Set<Object> inInbox = new HashSet<>();

    private final Set<Object> accepted = new HashSet<>();
    private @Nullable HistoryEvent start;
    private long bytes;
    private boolean hasCancellation;

    /** @param maxBytes for the events that wait. Results, whose number is limited and whose work is done, and one cancellation are accepted beyond that */
    public Admission(StoredInstance instance, long maxBytes) {
        this.instance = instance;
        this.maxBytes = maxBytes;
        this.start = instance.start();
        this.bytes = Events.size(instance.inbox());
        for (HistoryEvent event : instance.inbox()) {
            hasCancellation |= Events.isCancellation(event);
            Integer task = Events.resolvedTask(event);
            HistoryEvent open = task == null ? null : instance.history().openTask(task);
            if (open != null && Events.fits(event, open)) {
                inInbox.add(open.getEventId());
            }
        }
    }

    /** @throws WorkflowException if the event is refused */
    public Verdict judge(Arrival arrival) {
        HistoryEvent event = arrival.event();
        Verdict verdict = event.hasExecutionStarted() ? judgeStart(event) : judgeOther(arrival);
        if (verdict == Verdict.ACCEPT) {
            bytes += Events.size(event);
            hasCancellation |= Events.isCancellation(event);
        }
        return verdict;
    }

    /** Whether a call that has come {@link WithStart} needs that start. Otherwise it is judged like any other. */
    public boolean needsStart(HistoryEvent call, HistoryEvent offered) {
        String updateId = call.getEventRaised().getInlayCall().getUpdateId();
        return start == null
                || (instance.hasEnded()
                        && !offered.getExecutionStarted().getInlayNeedsNewId()
                        && !instance.raised().contains(RaisedEvents.fingerprint(call))
                        && Restart.replies(instance)
                                .noneMatch(reply -> reply.getId().equals(updateId)));
    }

    /** Accepts the timers that are due and have not fired, the earliest first. */
    public List<Arrival> acceptDueTimers(Instant now) {
        return instance.history()
                .openTasks()
                .filter(task -> task.hasTimerCreated() && !fireAt(task).isAfter(now))
                .sorted(Comparator.comparing(Admission::fireAt))
                .map(timer -> new Arrival(Events.fired(timer, now), instance.generation(), ""))
                .filter(arrival -> judge(arrival) == Verdict.ACCEPT)
                .toList();
    }

    /**
     * The open timer or activity whose reminder may have been replaced by the one that has led to a dropped result. With Dapr's names,
     * all attempts of a step use one name for a task, and so do all generations for a timer. A late write can therefore take its place.
     */
    public @Nullable SideEffect displacedBy(Arrival dropped) {
        HistoryEvent result = dropped.event();
        Integer id = Events.resolvedTask(result);
        HistoryEvent task =
                id == null || inInbox.contains(id) ? null : instance.history().openTask(id);
        WorkflowGeneration run = instance.run();
        if (task == null || run == null || instance.hasEnded()) {
            return null;
        } else if (task.hasTimerCreated() && result.hasTimerFired()) {
            return new SideEffect(SideEffect.Kind.CREATE_TIMER, run, task);
        }
        boolean isOfActivity = task.hasTaskScheduled() && (result.hasTaskCompleted() || result.hasTaskFailed());
        return isOfActivity && dropped.generation() == instance.generation()
                ? new SideEffect(SideEffect.Kind.RUN_ACTIVITY, run, task)
                : null;
    }

    private static Instant fireAt(HistoryEvent timer) {
        return Events.instant(timer.getTimerCreated().getFireAt());
    }

    private Verdict judgeStart(HistoryEvent event) {
        if (start == null) {
            start = event;
            return Verdict.ACCEPT;
        } else if (!instance.exists()) {
            return Verdict.HOLD;
        } else if (isRepetition(start.getExecutionStarted(), event.getExecutionStarted())
                || instance.raised().contains(RaisedEvents.fingerprint(event))) {
            return Verdict.DROP;
        } else if (instance.hasEnded() && mayReplace(start.getExecutionStarted(), event.getExecutionStarted())) {
            return Verdict.RESTART;
        } else if (isMidStep()
                && event.getExecutionStarted().hasParentInstance()
                && start.getExecutionStarted().hasParentInstance()) {
            // The parent may have the result of this child already.
            return Verdict.HOLD;
        }
        throw instance.hasEnded()
                ? Refusal.EXISTS.exception(
                        "the start needs an unused ID, but an ended workflow with ID '" + instance.id() + "' ", null)
                : Refusal.alreadyExists(instance.id());
    }

    /** A parent that is retried chooses the same ids for its children as in its failed run. */
    private static boolean mayReplace(ExecutionStartedEvent ended, ExecutionStartedEvent next) {
        ParentInstanceInfo before = ended.getParentInstance();
        ParentInstanceInfo parent = next.getParentInstance();
        return !next.getInlayNeedsNewId()
                || Lineages.precedesRetry(ended, next)
                || (next.getInlayIsRetried()
                        && before.getAppID().equals(parent.getAppID())
                        && before.getWorkflowInstance()
                                .getInstanceId()
                                .equals(parent.getWorkflowInstance().getInstanceId())
                        && !before.getWorkflowInstance().equals(parent.getWorkflowInstance()));
    }

    /** A child keeps its parent when it continues as new, but not its execution id. */
    private boolean isRepetition(ExecutionStartedEvent first, ExecutionStartedEvent again) {
        if (!first.hasParentInstance() || !again.hasParentInstance()) {
            String execution = Events.executionId(first.getWorkflowInstance());
            return !execution.isEmpty() && execution.equals(Events.executionId(again.getWorkflowInstance()));
        }
        ParentInstanceInfo parent = first.getParentInstance();
        ParentInstanceInfo other = again.getParentInstance();
        String execution = Events.executionId(parent.getWorkflowInstance());
        return parent.getTaskScheduledId() == other.getTaskScheduledId()
                && parent.getWorkflowInstance()
                        .getInstanceId()
                        .equals(other.getWorkflowInstance().getInstanceId())
                && Events.agree(parent.getAppID(), other.getAppID())
                && (execution.isEmpty()
                        ? !instance.hasEnded()
                        : execution.equals(Events.executionId(other.getWorkflowInstance())));
    }

    private Verdict judgeOther(Arrival arrival) {
        HistoryEvent event = arrival.event();
        if (start == null) {
            throw Refusal.NOT_FOUND.exception();
        } else if (event.getEventRaised().hasInlayCall()) {
            checkCall(event, start.getExecutionStarted());
        }
        if (instance.hasEnded()) {
            return Verdict.DROP;
        }
        Integer task = Events.resolvedTask(event);
        if (task != null) {
            return judgeResult(arrival, task, start.getExecutionStarted());
        }
        return switch (event.getEventTypeCase()) {
            case EVENTRAISED, EXECUTIONSUSPENDED, EXECUTIONRESUMED ->
                isForOtherChild(arrival, start) ? Verdict.DROP : judgeRaised(event);
            case EXECUTIONTERMINATED ->
                isForOtherChild(arrival, start) ? Verdict.DROP : once(HistoryEvent.EventTypeCase.EXECUTIONTERMINATED);
            default ->
                throw Refusal.INVALID.exception(
                        "a workflow cannot receive the event " + event.getEventTypeCase() + ": ", null);
        };
    }

    /** The id that a parent wanted for its child may belong to another workflow. */
    private static boolean isForOtherChild(Arrival arrival, HistoryEvent start) {
        return !arrival.executionId().isEmpty()
                && !arrival.executionId()
                        .equals(Events.executionId(
                                start.getExecutionStarted().getParentInstance().getWorkflowInstance()));
    }

    /** Dapr acknowledges an event that can have no effect. The caller of a method gets an error instead. */
    private void checkCall(HistoryEvent event, ExecutionStartedEvent started) {
        MethodCall call = event.getEventRaised().getInlayCall();
        if (!isFor(call, started)) {
            throw Refusal.wrongName(started.getName(), call.getWorkflow());
        } else if (instance.hasEnded() && !instance.raised().contains(RaisedEvents.fingerprint(event))) {
            throw Refusal.ENDED.exception();
        } else if (isTooLate(event)) {
            throw Refusal.ENDED.exception(Refusal.ENDING, null);
        }
    }

    /** The code has refused the signal, or could look at it only behind a cancellation, when its sender has gone. */
    private boolean isTooLate(HistoryEvent call) {
        History history = instance.history();
        boolean followsCancellation = history.holdsCancellation()
                || (hasCancellation
                        && (hasSuspension()
                                || instance.isBlocked()
                                || instance.scheduledStart(instance.inbox()) != null));
        if ((!followsCancellation && history.refusedSignal() == 0) || !Events.isSignal(call)) {
            return false;
        }
        long fingerprint = RaisedEvents.fingerprint(call);
        return (followsCancellation || fingerprint == history.refusedSignal())
                && !instance.raised().contains(fingerprint);
    }

    /** Either side may have the class from before a rename, and so may this instance. */
    private static boolean isFor(MethodCall call, ExecutionStartedEvent started) {
        return Events.agree(call.getWorkflow(), started.getName())
                || call.getFormerWorkflowsList().contains(started.getName())
                || started.getInlayNotes().getRunCall().getFormerNamesList().contains(call.getWorkflow());
    }

    private Verdict judgeResult(Arrival arrival, int id, ExecutionStartedEvent started) {
        HistoryEvent task = instance.history().openTask(id);
        boolean isOfThisRun = (arrival.generation() == 0 || arrival.generation() == instance.generation())
                && Events.agree(arrival.executionId(), Events.executionId(started.getWorkflowInstance()));
        if (isOfThisRun && task != null && Events.fits(arrival.event(), task)) {
            return inInbox.contains(id) ? Verdict.DROP : once(id);
        }
        boolean mayBeEarly = arrival.generation() > instance.generation()
                || !isOfThisRun
                || id >= instance.history().nextId()
                // daprd has stored a step without this task: see StateLayout.
                || (isMidStep() && instance.inbox().get(0).hasWorkflowStarted());
        return mayBeEarly && isMidStep() ? Verdict.HOLD : Verdict.DROP;
    }

    /**
     * With Dapr's reminders, a step performs its side effects before its commit, while its events are in the inbox. That includes the step
     * that ends a stall.
     */
    private boolean isMidStep() {
        return !instance.inbox().isEmpty();
    }

    private Verdict judgeRaised(HistoryEvent event) {
        long fingerprint = RaisedEvents.fingerprint(event);
        if (instance.raised().contains(fingerprint)) {
            return Verdict.DROP;
        } else if (isRefusedByStall(event)) {
            throw Refusal.STALLED.exception();
        } else if (bytes + Events.size(event) > maxBytes && (hasCancellation || !Events.isCancellation(event))) {
            throw Refusal.INBOX_FULL.exception("the limit of " + maxBytes + " bytes is reached: ", null);
        }
        return once(fingerprint);
    }

    /** As in Dapr. But a suspension can always be undone, and the call of a method waits in the inbox, as during a deployment that is rolled back. */
    private boolean isRefusedByStall(HistoryEvent event) {
        if (event.hasEventRaised()) {
            return instance.history().stall() != null && !event.getEventRaised().hasInlayCall();
        }
        return instance.isBlocked() && !(event.hasExecutionResumed() && hasSuspension());
    }

    private boolean hasSuspension() {
        return instance.history().isSuspended()
                || instance.inbox().stream().anyMatch(HistoryEvent::hasExecutionSuspended);
    }

    /** A repetition is acknowledged only when the first one is stored. */
    private Verdict once(Object key) {
        return accepted.add(key) ? Verdict.ACCEPT : Verdict.HOLD;
    }
}
