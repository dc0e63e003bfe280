package dev.inlay.internal.workflow.activation;

import dev.inlay.internal.workflow.activation.Command.Action;
import dev.inlay.internal.workflow.core.Commit;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.SideEffect;
import dev.inlay.internal.workflow.core.Step;
import dev.inlay.internal.workflow.core.StopRules;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.internal.workflow.core.StuckReason;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.search.Rows;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One activation of a workflow, as a state machine: the same inputs always give the same commands. Not thread-safe.
 *
 * <p>The crash protocol keeps one invariant: while a stored workflow has due events in its inbox, an unfinished side effect or an outdated
 * row in the index, the scheduler has a {@link RecoveryReminder} for it. The comments below refer to its rules:
 *
 * <ol>
 *   <li>The activation's own reminder exists before a write that leaves such work. Its name is never used again.
 *   <li>A sender is acknowledged only after the write. A reply without a write follows a read, because an activation that has been
 *       replaced would otherwise drop a result that its successor waits for.
 *   <li>The reminder is deleted or acknowledged only when no work is pending, or when the next one exists.
 *   <li>The reminder of another activation is acknowledged only after a write that fences that activation. This one then repeats all
 *       side effects of the history, under its own reminder.
 *   <li>Any failure closes the activation and leaves the reminder, because the outcome of a failed write is unknown.
 * </ol>
 */
public final class Activation {

    /** @param expiry gives the time of the purge for the event that has ended a workflow; empty if the workflow is kept */
    public record Settings(
            Step.Rules rules,
            CommitOrder order,
            Function<HistoryEvent, Optional<Instant>> expiry,
            Predicate<WorkflowGeneration> hasQueue) {
        List<SideEffect> needed(List<SideEffect> all) {
            List<SideEffect> needed = new ArrayList<>(all);
            needed.removeIf(each -> !needs(each));
            return needed;
        }

        private boolean needs(SideEffect sideEffect) {
            return switch (sideEffect.kind()) {
                case SCHEDULE_PURGE -> expiry.apply(sideEffect.event()).isPresent();
                case LEAVE_QUEUE -> hasQueue.test(sideEffect.run());
                default -> true;
            };
        }
    }

    /** After it has expired, senders no longer wait for the step: their events go to the inbox. */
    private enum InboxFlushTimer {
        STOPPED,
        RUNNING,
        EXPIRED
    }

    private enum IndexRow {
        NONE,
        CURRENT,
        OUTDATED
    }

    private final ActivationContext context;
    private final RecoveryReminder reminder;
    private final Mailbox mailbox;
    private final StepLifecycle steps;
    private final PendingSideEffects sideEffects;
    private RequestRules requests;
    private State state = new State.Unloaded();
    private InboxFlushTimer flushTimer = InboxFlushTimer.STOPPED;
    private IndexRow indexRow = IndexRow.NONE;

    /** A reminder of daprd has found nothing to do, and nothing was committed since. */
    private boolean isSpuriousWakeup;

    /** @param activationId never occurs again */
    public Activation(String instanceId, String activationId, Settings settings) {
        this.context = new ActivationContext(settings, new StoredInstance(instanceId));
        this.reminder = new RecoveryReminder(context, activationId);
        this.mailbox = new Mailbox(context);
        this.steps = new StepLifecycle(context, mailbox);
        this.sideEffects = new PendingSideEffects(context);
        this.requests = new RequestRules(context, mailbox, steps, sideEffects);
    }

    /** The stored workflow that the commands refer to. The caller must not change it. */
    public StoredInstance instance() {
        return context.instance;
    }

    /** Takes all transitions that the input allows. After an exception, the next input must be {@link Input.Failed}. */
    public List<Command> on(Input input, Instant now) {
        context.now = now;
        if (input instanceof Input.MailboxMessage || !(state instanceof State.Closed)) {
            apply(input);
        }
        if (state instanceof State.Unloaded && mailbox.hasUnread()) {
            enter(new State.Loading());
        }
        while (state instanceof State.Ready && mailbox.hasUnread()) {
            Request request = mailbox.next();
            enter(request instanceof Request.Wake wake ? wake(wake) : armed(requests.stateFor(request, flushes())));
        }
        if (state instanceof State.Ready) {
            enter(armed(nextStoreCall()));
        }
        if (state instanceof State.Ready) {
            idle();
        } else if (state instanceof State.Closed closed) {
            mailbox.refuseAll(closed.refusal());
        }
        List<Command> commands = List.copyOf(context.commands);
        context.commands.clear();
        return commands;
    }

    private void apply(Input input) {
        switch (input) {
            case Input.MailboxMessage message -> mailbox.add(message);
            case Input.Loaded loaded -> {
                context.instance = loaded.instance();
                indexRow = loaded.isIndexed() ? IndexRow.CURRENT : IndexRow.NONE;
                steps.loaded(loaded.instance());
                instanceChanged();
                enter(State.READY);
            }
            case Input.Failed failed -> enter(new State.Closed(failed.refusal())); // Rule 5.
            case Input.OfStep ofStep -> steps.on(ofStep);
            case Input.SideEffectEnded ended -> {
                sideEffects.remove(ended.command());
                if (instance().hasEnded()) {
                    mailbox.rereadHeld();
                }
            }
            case Input.Signal.REMINDER_CREATED -> {
                reminder.created();
                enter(((State.Arming) state).next());
            }
            case Input.Signal.STORE_SUCCEEDED -> {
                enter(afterStoreCall());
                mailbox.replyToCurrent(null);
            }
            case Input.Signal.INDEX_UPDATED -> indexRow = IndexRow.CURRENT;
            case Input.Signal.FLUSH_TIMER_FIRED -> {
                setFlushTimer(hasWaiting() ? InboxFlushTimer.EXPIRED : InboxFlushTimer.STOPPED);
                mailbox.rereadHeld();
            }
            case Input.Signal.WORKER_CONNECTED -> steps.unblock();
            case Input.Signal.CALLS_ENDED -> {}
            case Input.Signal.DEACTIVATED -> {
                if (steps.isInboxDue() && !instance().isBlocked()) {
                    reminder.handOver();
                }
                enter(new State.Closed(Refusal.RETRY.exception()));
            }
        }
    }

    /** The only place that changes the state, or calls the store. */
    private void enter(State next) {
        state = next;
        switch (next) {
            case State.Unloaded _, State.Arming _ -> {}
            case State.Ready _ -> mailbox.replyToCurrent(null);
            case State.Loading _ -> callStore(new Command.Load());
            case State.Committing committing -> callStore(committing.write());
            case State.Verifying verifying -> callStore(new Command.Verify(verifying.lostTimer()));
            case State.TakingOver takeover -> callStore(new Command.Fence(takeover.isRecovery()));
            case State.Purging purging -> {
                sideEffects.withdrawAll();
                callStore(new Command.Purge(purging.isByRetention(), reminder.name()));
            }
            case State.Closed _ -> {
                sideEffects.withdrawAll();
                context.emit(Action.CLOSE);
            }
        }
    }

    private void callStore(Command call) {
        mailbox.storeCallBegins();
        context.emit(call);
    }

    /** Rule 1. */
    private State armed(State next) {
        return leavesWork(next) ? reminder.before(next) : next;
    }

    private boolean leavesWork(State next) {
        return switch (next) {
            case State.Committing committing -> {
                Commit commit = committing.write().commit();
                yield !commit.inbox().isEmpty() || needRecovery(committing.sideEffects()) || changesIndex(commit);
            }
            case State.Verifying verifying -> needRecovery(verifying.sideEffects());
            case State.TakingOver takeover -> needRecovery(takeover.sideEffects()) || takeover.repairsIndex();
            case State.Purging _ -> indexRow != IndexRow.NONE;
            case State.Unloaded _, State.Loading _, State.Ready _, State.Arming _, State.Closed _ -> false;
        };
    }

    private static boolean needRecovery(List<SideEffect> all) {
        return all.stream().anyMatch(SideEffect::needsRecovery);
    }

    private boolean changesIndex(Commit commit) {
        return indexRow != IndexRow.NONE && Rows.isChangedBy(instance(), commit);
    }

    private boolean hasPendingWork() {
        return hasPendingEffects() || steps.isInboxDue();
    }

    private boolean hasPendingEffects() {
        return sideEffects.needRecovery() || indexRow == IndexRow.OUTDATED;
    }

    /** Rules 3 and 4. The reminder that has fired is acknowledged on the return to {@link State.Ready}. */
    private State wake(Request.Wake wake) {
        String name = wake.reminder();
        boolean awaitsDeployment = instance().isBlocked() || steps.lacksCode();
        reminder.fired(name);
        steps.reminderFired(name);
        isSpuriousWakeup = !RecoveryReminder.matches(name) && instance().inbox().isEmpty();
        State next = reminder.isOwn(name) ? State.READY : takeOver(name);
        if (!hasPendingWork() && !leavesWork(next)) {
            return next;
        } else if (awaitsDeployment && !steps.isActive() && !hasPendingEffects() && !leavesWork(next)) {
            return reminder.backOffBefore(
                    next, indexRow != IndexRow.NONE && instance().isBlocked());
        }
        // The reminder also retries a step that cannot run, and keeps it reported as stuck.
        return reminder.renewBefore(next, wake.hasBacklog() && !steps.isInboxDue());
    }

    private State takeOver(String name) {
        boolean isIndexed = indexRow != IndexRow.NONE;
        if (RecoveryReminder.matches(name)) {
            return new State.TakingOver(true, isIndexed, sideEffects.ofHistory());
        }
        // daprd leaves no side effects. But its reminder for a start may be early, so the run gets its own.
        List<HistoryEvent> events =
                name.startsWith(WorkflowGeneration.START_REMINDER) ? instance().inbox() : List.of();
        // daprd writes no index either, and new code finds a stalled workflow only by its row.
        boolean mayLackRow = isIndexed && instance().isBlocked() && !name.equals(Request.Wake.DEPLOYMENT);
        return new State.TakingOver(
                false, mayLackRow, steps.startTimer(events, instance().generation()));
    }

    private State nextStoreCall() {
        if (flushes()) {
            mailbox.refuseHeld();
        }
        State next = steps.advance(flushes());
        return next instanceof State.Ready && mailbox.hasUnverified() ? new State.Verifying(null, List.of()) : next;
    }

    /** Rule 2: what had to wait for the store. */
    private State afterStoreCall() {
        switch (state) {
            case State.Committing committing -> {
                List<SideEffect> deletions = committed(committing.write().commit());
                sideEffects.begin(committing.sideEffects(), false);
                sideEffects.begin(deletions, false);
                mailbox.committed(committing.events());
            }
            case State.Verifying verifying -> sideEffects.begin(verifying.sideEffects(), true);
            case State.TakingOver takeover -> {
                sideEffects.begin(takeover.sideEffects(), true);
                if (takeover.repairsIndex()) {
                    updateIndex(Action.REPAIR_INDEX_ROW);
                }
            }
            case State.Purging _ -> {
                context.emit(new Command.ClearStuck(null));
                return new State.Closed(Refusal.RETRY.exception());
            }
            case State.Unloaded _, State.Loading _, State.Ready _, State.Arming _, State.Closed _ -> {}
        }
        return State.READY;
    }

    /** Returns the deletions of obsolete timers. */
    private List<SideEffect> committed(Commit commit) {
        if (changesIndex(commit)) {
            updateIndex(instance().run() == null ? Action.INSERT_INDEX_ROW : Action.UPDATE_INDEX_ROW);
        }
        boolean mayStop = StopRules.mayStop(instance(), commit);
        List<SideEffect> deletions = sideEffects.apply(commit);
        boolean hasProgressed = !commit.appended().isEmpty() && !instance().isBlocked();
        context.emit(new Command.ClearStuck(hasProgressed ? null : StuckReason.STORE));
        instanceChanged();
        if (mayStop) {
            context.emit(Action.STOP_UNWANTED_ATTEMPTS);
        }
        if (!steps.isActive()) {
            setFlushTimer(InboxFlushTimer.STOPPED);
        }
        isSpuriousWakeup = false;
        return deletions;
    }

    private void updateIndex(Action update) {
        indexRow = IndexRow.OUTDATED;
        context.emit(update);
    }

    private void instanceChanged() {
        requests = new RequestRules(context, mailbox, steps, sideEffects);
        context.emit(Action.PUBLISH_STATUS);
    }

    /** Nothing can be done until the next input. */
    private void idle() {
        if (hasWaiting()) {
            setFlushTimer(InboxFlushTimer.RUNNING);
        } else if (!(flushes() && steps.isActive())) {
            setFlushTimer(InboxFlushTimer.STOPPED);
        }
        if (steps.isActive() || hasPendingWork()) {
            return;
        }
        // Rule 3. The result of a task that runs elsewhere will soon need the reminder again, so it is left to expire.
        if (reminder.name() != null
                && (instance().hasEnded()
                        || instance().history().openTasks().allMatch(HistoryEvent::hasTimerCreated))) {
            reminder.delete();
        }
        boolean expectsNothing = instance().hasEnded() || !instance().exists() || isSpuriousWakeup;
        if (expectsNothing && sideEffects.isEmpty() && !mailbox.hasWaiting()) {
            context.emit(Action.CLOSE_IF_UNUSED);
        }
    }

    private boolean hasWaiting() {
        return mailbox.hasWaiting() || steps.delaysStatus();
    }

    private boolean flushes() {
        return flushTimer == InboxFlushTimer.EXPIRED;
    }

    private void setFlushTimer(InboxFlushTimer next) {
        if (next != flushTimer) {
            flushTimer = next;
            context.emit(next == InboxFlushTimer.RUNNING ? Action.START_FLUSH_TIMER : Action.CANCEL_FLUSH_TIMER);
        }
    }
}
