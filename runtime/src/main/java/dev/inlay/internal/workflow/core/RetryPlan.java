package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.protocol.internal.workflow.StepNotes;
import dev.inlay.protocol.internal.workflow.UpdateReply;
import dev.inlay.protocol.internal.workflow.WorkflowInstance;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a failed workflow again under its id, as a new generation with a new execution id, so that no late result reaches it.
 *
 * <p>A history does not say which activities have undone others. So the retry resumes at a failure only if no activity or child has begun
 * since: that is a course which the first run could have taken itself. Any other workflow starts over. Either way, the code gets the
 * signals and updates of the discarded steps again. A failed child of a workflow class in this application is retried in the same way.
 */
public final class RetryPlan {

    private static final String CANCEL_CHILD = "inlay.cancel-child";

    /** The activities of the executor that have no effect on the application's data. */
    private static final Set<String> HOUSEKEEPING =
            Set.of(ReservedSteps.ENTER_QUEUE, ReservedSteps.LEAVE_QUEUE, CANCEL_CHILD);

    /** The raised events that were meant for the failed run alone. */
    private static final Set<String> OF_ONE_RUN = Set.of(Events.CANCEL, "inlay.admitted");

    private final StoredInstance failed;
    private final WorkflowGeneration run;
    private final List<HistoryEvent> kept;
    private final List<HistoryEvent> discarded;
    private final WorkflowInstance next;

    /** By which its retried parent resumes a child; null for a workflow without a parent. */
    private final @Nullable ExecutionStartedEvent resumption;

    /** @throws WorkflowException unless a retry {@link #isPossible} */
    public RetryPlan(StoredInstance failed) {
        this(failed, null);
    }

    private RetryPlan(StoredInstance failed, @Nullable ExecutionStartedEvent resumption) {
        WorkflowGeneration last = failed.run();
        if (last == null) {
            throw Refusal.NOT_FOUND.exception();
        } else if (resumption == null && !isPossible(failed)) {
            throw Refusal.INVALID.exception(
                    last.start().hasParentInstance()
                            ? "a child workflow cannot be retried on its own (cure: retry its parent): "
                            : "the workflow is "
                                    + Events.nameOf(failed.history().status()) + " (expected: FAILED, for a retry): ",
                    null);
        }
        History history = LastAttempts.movedBeforeFailure(failed.history());
        List<HistoryEvent> events = history.events();
        // The queue has forgotten a workflow that has ended while it waited.
        // And nobody would wait for the permits of a child.
        int cut = history.isQueued() || (resumption != null && hasEnteredQueue(last, events))
                ? 0
                : stepOfFailure(history);
        this.resumption = resumption;
        this.failed = failed;
        this.run = last;
        this.kept = events.subList(0, cut);
        this.discarded = events.subList(cut, events.size());
        this.next = resumption == null ? Actions.derived(failed.id(), last, "retry") : resumption.getWorkflowInstance();
    }

    /** For the start of a child. Null unless that resumes this workflow, which the same task of its parent has started before. */
    public static @Nullable RetryPlan ofChild(StoredInstance ended, ExecutionStartedEvent start) {
        WorkflowGeneration run = ended.run();
        boolean resumes = start.getInlayResumes()
                && run != null
                && ended.history().status() == OrchestrationStatus.ORCHESTRATION_STATUS_FAILED
                && Lineages.hasSameOrigin(run, start);
        return resumes ? new RetryPlan(ended, start) : null;
    }

    /** The parent of a child has acted on its failure. */
    public static boolean isPossible(StoredInstance instance) {
        WorkflowGeneration run = instance.run();
        return run != null
                && !run.start().hasParentInstance()
                && instance.history().status() == OrchestrationStatus.ORCHESTRATION_STATUS_FAILED;
    }

    /** Where the first step begins that has a failure and follows the beginning of all work; 0 if there is none. */
    private static int stepOfFailure(History history) {
        List<HistoryEvent> events = history.events();
        int cut = 0;
        boolean hasFailure = false;
        boolean hasResultOfChild = false;
        for (int i = events.size() - 1; i >= 0 && !isWork(events.get(i)); i--) {
            hasResultOfChild |= events.get(i).hasChildWorkflowInstanceCompleted();
            if (hasResultOfChild && events.get(i).getTaskScheduled().getName().equals(CANCEL_CHILD)) {
                // A child can catch its cancellation, undo its steps, and complete.
                break;
            }
            hasFailure |= isOwnFailure(history, events.get(i));
            if (hasFailure && events.get(i).hasWorkflowStarted()) {
                cut = i;
                hasFailure = false;
            }
        }
        // The history does not say whether the code still wanted a task without a result.
        return history.openTasks().anyMatch(RetryPlan::isWork)
                        || events.stream().anyMatch(RetryPlan::isWithdrawnAttempt)
                ? 0
                : cut;
    }

    /** An attempt that was asked to stop fails because of something earlier. */
    static boolean isOwnFailure(History history, HistoryEvent event) {
        if (event.hasTimerFired()) {
            HistoryEvent timer = history.task(event.getTimerFired().getTimerId());
            return timer != null && timer.getTimerCreated().getName().equals(Events.DEADLINE);
        }
        HistoryEvent task = failedWork(history, event);
        return task != null && !history.stops().containsKey(task.getEventId());
    }

    /** It has overwritten an earlier task, so no cut takes it back. */
    private static boolean isWithdrawnAttempt(HistoryEvent event) {
        return event.hasInlayRetry() && event.getTimerCreated().hasName();
    }

    static boolean isWork(HistoryEvent event) {
        return event.hasChildWorkflowInstanceCreated()
                || (event.hasTaskScheduled()
                        && !HOUSEKEEPING.contains(event.getTaskScheduled().getName()));
    }

    /** The activity or child whose failure the event is. */
    private static @Nullable HistoryEvent failedWork(History history, HistoryEvent event) {
        HistoryEvent task = event.hasTaskFailed() || event.hasChildWorkflowInstanceFailed()
                ? history.task(Objects.requireNonNull(Events.resolvedTask(event)))
                : null;
        return task != null && isWork(task) ? task : null;
    }

    public boolean startsOver() {
        return kept.isEmpty();
    }

    /** Whether steps of this workflow itself would run again. */
    public boolean repeatsSteps() {
        return startsOver() && discarded.stream().anyMatch(RetryPlan::isWork);
    }

    /** The starts of the children that have run and failed, as the retry would send them. None if it starts over. */
    public List<SideEffect> startsOfChildren(Instant now) {
        return SideEffectPlanner.all(new StoredInstance(failed.id(), commit(now))).stream()
                .filter(start -> start.kind() == SideEffect.Kind.START_CHILD
                        && !failed.history().isRefusedChild(start.event().getEventId()))
                .toList();
    }

    /** The id that a child among {@link #startsOfChildren} has had in the failed run. */
    public String formerIdOf(SideEffect start) {
        return Objects.requireNonNull(failed.history().task(start.event().getEventId()))
                .getChildWorkflowInstanceCreated()
                .getInstanceId();
    }

    /** Whether a workflow that begins anew in the place of this one would repeat steps. */
    public static boolean hasSteps(StoredInstance ended) {
        return ended.generation() > 1 || Events.any(ended.history().events(), RetryPlan::isWork);
    }

    public Commit commit(Instant now) {
        History before = new History();
        kept.forEach(before::add);
        List<HistoryEvent> inbox = new ArrayList<>();
        if (startsOver()) {
            inbox.add(freshStart(now));
        }
        Set<String> rejected =
                failures(Restart.replies(failed)).map(UpdateReply::getId).collect(Collectors.toSet());
        discarded.stream()
                .filter(event -> isDeliveredAgain(event, before, rejected))
                .forEach(inbox::add);
        return new Commit(
                failed.generation() + 1,
                startsOver() ? List.of() : resumedHistory(before, now),
                List.copyOf(inbox),
                null,
                failed.raised().recent(List.of(), now));
    }

    private static Stream<UpdateReply> failures(Stream<UpdateReply> replies) {
        return replies.filter(reply -> !reply.getErrorType().isEmpty());
    }

    /** Only the executor knows whether such an update has begun in the kept steps, or was waiting for another handler. */
    private List<UpdateReply> laterFailuresOfKeptUpdates() {
        Set<String> ids = kept.stream()
                .map(event -> event.getEventRaised().getInlayCall().getUpdateId())
                .collect(Collectors.toSet());
        return failures(discarded.stream()
                        .flatMap(event -> event.getWorkflowStarted().getInlayNotes().getRepliesList().stream()))
                .filter(reply -> ids.contains(reply.getId()))
                .toList();
    }

    /** @param rejected the ids of the updates whose senders were told that they have failed */
    private boolean isDeliveredAgain(HistoryEvent event, History before, Set<String> rejected) {
        return switch (event.getEventTypeCase()) {
            case EVENTRAISED ->
                !OF_ONE_RUN.contains(event.getEventRaised().getName())
                        && !rejected.contains(
                                event.getEventRaised().getInlayCall().getUpdateId());
            case TASKCOMPLETED, CHILDWORKFLOWINSTANCECOMPLETED ->
                before.openTask(Objects.requireNonNull(Events.resolvedTask(event))) != null;
            case TASKFAILED -> before.stops().containsKey(event.getTaskFailed().getTaskScheduledId());
            case EXECUTIONRESUMED -> !startsOver();
            default -> false;
        };
    }

    private HistoryEvent freshStart(Instant now) {
        HistoryEvent.Builder event =
                Objects.requireNonNull(failed.start()).toBuilder().setTimestamp(Events.timestamp(now));
        retried(event.getExecutionStartedBuilder())
                .setWorkflowInstance(next)
                .clearScheduledStartTimestamp()
                .setInlayNotes(StepNotes.newBuilder()
                        .setTimeoutMillis(run.start().getInlayNotes().getTimeoutMillis())
                        .addAllReplies(run.start().getInlayNotes().getRepliesList()));
        if (run.start().getInlayNotes().hasRunCall()) {
            event.getExecutionStartedBuilder().getInlayNotesBuilder().setRunCall(run.call());
        }
        return event.build();
    }

    private ExecutionStartedEvent.Builder retried(ExecutionStartedEvent.Builder start) {
        if (Lineages.isKept(run)) {
            int retries = resumption == null
                    ? run.start().getInlayLineage().getRetries() + 1
                    : resumption.getInlayLineage().getRetries();
            start.setInlayLineage(Lineages.after(run, failed.history()).setRetries(retries));
        }
        if (resumption != null) {
            start.setParentInstance(resumption.getParentInstance());
        }
        return start.setInlayIsRetried(true);
    }

    private List<HistoryEvent> resumedHistory(History before, Instant now) {
        Set<Integer> repeated = new HashSet<>();
        Map<String, String> newCallIds = new HashMap<>();
        Map<Integer, Integer> newTaskIds = new HashMap<>();
        for (HistoryEvent event : discarded) {
            HistoryEvent task = failedWork(failed.history(), event);
            if (task != null && !before.stops().containsKey(task.getEventId())) {
                repeated.add(task.getEventId());
                // A failed attempt may have had its effect, so its call should keep its idempotency key.
                // But its task id can never commit again.
                if (Replacements.canOverwrite(task, before)) {
                    newTaskIds.put(task.getEventId(), failed.history().nextId() + newTaskIds.size());
                } else {
                    newCallIds.put(task.getTaskScheduled().getTaskExecutionId(), newCallId(task));
                }
            }
        }
        newCallIds.remove("");
        // The timers with a name are time limits, which would be over. Those of the code keep their times.
        before.openTasks()
                .filter(task -> task.getTimerCreated().hasName())
                .forEach(timer -> repeated.add(timer.getEventId()));
        List<HistoryEvent> events = new ArrayList<>();
        for (HistoryEvent event : kept) {
            HistoryEvent.Builder copy = event.toBuilder();
            if (event.hasExecutionStarted()) {
                ExecutionStartedEvent.Builder start = retried(copy.getExecutionStartedBuilder());
                start.getWorkflowInstanceBuilder().setExecutionId(next.getExecutionId());
                start.getInlayNotesBuilder()
                        .setFirstExecutionId(run.firstExecutionId())
                        .clearFailedUpdates()
                        .addAllFailedUpdates(laterFailuresOfKeptUpdates());
                if (hasEnteredQueue(run, kept)) {
                    // The failed run may still be returning the permits of its own ticket.
                    start.getInlayNotesBuilder().setTicket(Events.executionId(next));
                }
            } else if (Events.isTask(event) && repeated.contains(event.getEventId())) {
                beginAgain(copy, now);
                Integer newId = newTaskIds.get(event.getEventId());
                if (newId != null) {
                    Replacements.restartAttempts(copy).setEventId(newId);
                }
            }
            replaceCallId(copy, newCallIds);
            events.add(copy.build());
        }
        while (events.get(events.size() - 1).hasExecutionStalled()) {
            events.remove(events.size() - 1);
        }
        return events;
    }

    private static boolean hasEnteredQueue(WorkflowGeneration run, List<HistoryEvent> events) {
        return !run.start().getInlayNotes().getTicket().isEmpty()
                || events.stream()
                        .anyMatch(event ->
                                event.getWorkflowStarted().getInlayNotes().getIsAdmitted());
    }

    /** The idempotency key follows from it. The executor's ids end with a colon and the id of the first attempt. */
    private String newCallId(HistoryEvent task) {
        String old = task.getTaskScheduled().getTaskExecutionId();
        return Events.executionId(next) + ":" + old.substring(old.indexOf(':') + 1);
    }

    private void beginAgain(HistoryEvent.Builder task, Instant now) {
        if (task.hasTimerCreated()) {
            Events.restartTimer(task, now);
        } else if (task.getChildWorkflowInstanceCreated().hasInlayRunCall()
                && task.getRouter().getTargetAppID().isEmpty()) {
            task.getChildWorkflowInstanceCreatedBuilder().setInlayResumes(true);
        } else if (task.getChildWorkflowInstanceCreated()
                .getInstanceId()
                .equals(ChildIds.of(failed.id(), failed.generation(), task.getEventId()))) {
            task.getChildWorkflowInstanceCreatedBuilder()
                    .setInstanceId(ChildIds.of(failed.id(), failed.generation() + 1, task.getEventId()));
        }
        task.setTimestamp(Events.timestamp(now));
    }

    /** In all attempts of a call, because a replay takes the id from the first one. */
    private static void replaceCallId(HistoryEvent.Builder event, Map<String, String> newIds) {
        String ofAttempt = newIds.get(event.getTaskScheduled().getTaskExecutionId());
        String ofFailure = newIds.get(event.getTaskFailed().getTaskExecutionId());
        String ofBackoff = newIds.get(event.getTimerCreated().getActivityRetry().getTaskExecutionId());
        if (ofAttempt != null) {
            event.getTaskScheduledBuilder().setTaskExecutionId(ofAttempt);
        } else if (ofFailure != null) {
            event.getTaskFailedBuilder().setTaskExecutionId(ofFailure);
        } else if (ofBackoff != null) {
            event.getTimerCreatedBuilder().getActivityRetryBuilder().setTaskExecutionId(ofBackoff);
        }
    }
}
