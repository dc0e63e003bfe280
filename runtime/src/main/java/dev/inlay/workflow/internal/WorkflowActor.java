package dev.inlay.workflow.internal;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.internal.RuntimeActors;
import dev.inlay.error.ErrorMessages;
import dev.inlay.protocol.internal.workflow.BackendWorkflowState;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.internal.core.Admission;
import dev.inlay.workflow.internal.core.Arrival;
import dev.inlay.workflow.internal.core.Commit;
import dev.inlay.workflow.internal.core.Events;
import dev.inlay.workflow.internal.core.Instance;
import dev.inlay.workflow.internal.core.Obligation;
import dev.inlay.workflow.internal.core.Obligations;
import dev.inlay.workflow.internal.core.Refusal;
import dev.inlay.workflow.internal.core.Rerun;
import dev.inlay.workflow.internal.core.Restart;
import dev.inlay.workflow.internal.core.RetryPlan;
import dev.inlay.workflow.internal.core.Run;
import dev.inlay.workflow.internal.core.Step;
import dev.inlay.workflow.internal.core.StopRules;
import dev.inlay.workflow.internal.core.WorkflowException;
import dev.inlay.workflow.internal.search.IndexDebt;
import dev.inlay.workflow.internal.search.Indexer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * One activation of a workflow. Events go straight to its code, and one commit stores them with what the code has asked for. Only then are
 * their senders acknowledged, and the obligations fulfilled, behind a {@link Guard}. Events go to the inbox if the code cannot run, or is
 * slow.
 *
 * <p>With Dapr's reminders the order is daprd's, which can so take over at any point: inbox, code, obligations, commit.
 *
 * <p>After any failure of store or scheduler the activation ends, and the senders try again. Thread-safe: all work is done in tasks of one
 * {@link Serial}, with one read or write at a time.
 */
final class WorkflowActor {

    /** The objects of an activation take about 2.4 KB more than those of another actor. State counts three times. */
    private static final int OWN_BYTES = 800;

    /** How far the clock of the scheduler may be ahead, before a purge is scheduled again. */
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

    /** What all activations share. */
    record Parts(
            Step.Rules rules,
            boolean writesDaprReminders,
            Worker worker,
            Workers workers,
            Effects effects,
            AttemptStops stops,
            Reminders reminders,
            StatusWatchers watchers,
            Indexer indexer,
            Hindrances hindrances,
            WorkflowObserver observer,
            TimeSource time) {}

    private final Parts parts;
    private final TimeSource time;
    private final InstanceStore store;
    private final Guard guard;
    private final ActivityReports reports;
    private final Debts debts;
    private final IndexDebt indexRow;
    private final Ledger ledger;
    private final Steps steps;
    private final Patience patience;
    private final Serial serial = new Serial(this::fail);
    private final Mailbox mailbox = new Mailbox();
    private Instance instance;
    private Admission admission;
    private @Nullable Throwable ending;
    private boolean isLoaded;
    private boolean isBusy;

    /** A reminder of daprd has found nothing to do, and nothing has happened since. */
    private boolean isWokenInVain;

    private volatile @Nullable WorkflowMetadata status;
    private volatile boolean wantsAllAttempts;

    WorkflowActor(ActorKey key, RuntimeActors actors, Parts parts) {
        this.parts = parts;
        this.time = parts.time();
        this.store = new InstanceStore(key, actors);
        this.guard = new Guard(key.id(), store.state(), parts.reminders(), time);
        this.reports = new ActivityReports(actors.areShared(), time);
        this.debts = new Debts(
                parts.effects(),
                parts.hindrances(),
                reports,
                this::debtEnded,
                arrival -> receive(new Letter.Event(arrival)),
                time);
        this.indexRow = new IndexDebt(key.id(), parts.indexer(), this::execute);
        this.steps = new Steps(parts, () -> instance, mailbox, this::execute);
        this.ledger = new Ledger(parts, debts, steps);
        this.patience = new Patience(time, () -> execute(this::losePatience));
        this.instance = new Instance(key.id());
        this.admission = newAdmission();
    }

    /** Completes when the letter has had its effect on the store, or needs none. */
    Mono<Void> receive(Letter.Content content) {
        return Mono.create(sender -> execute(() -> mailbox.add(content, sender)));
    }

    ActivityReports reports() {
        return reports;
    }

    /** As of the last commit; null if it is not known, or if the workflow does not exist. */
    @Nullable WorkflowMetadata status() {
        return status;
    }

    /** False if that is not known. */
    boolean wantsAllAttempts() {
        return wantsAllAttempts;
    }

    void workerConnected() {
        execute(steps::resume);
    }

    /** What is owed stays with the guard. */
    void deactivate() {
        execute(() -> {
            if (ending == null && steps.isInboxDue() && instance.history().stall() == null) {
                guard.handOver();
            }
            end(Refusal.RETRY.exception());
        });
    }

    private void execute(Runnable task) {
        serial.execute(() -> {
            task.run();
            advance();
        });
    }

    private void debtEnded(Runnable task) {
        execute(() -> {
            task.run();
            if (instance.hasEnded()) {
                mailbox.rereadHeld();
            }
        });
    }

    private void advance() {
        if (ending != null) {
            mailbox.refuseAll(ending);
        } else if (!isBusy && !isLoaded && !mailbox.isEmpty()) {
            whileBusy(store.load(), true, loaded -> {
                instance = Objects.requireNonNull(loaded);
                isLoaded = true;
                steps.loaded();
                changed();
            });
        } else if (!isBusy && isLoaded) {
            for (Letter letter = mailbox.next(); letter != null; letter = isBusy ? null : mailbox.next()) {
                read(letter);
                if (!isBusy) {
                    mailbox.done();
                }
            }
            if (!isBusy) {
                proceed();
            }
        }
    }

    private void proceed() {
        if (patience.isOver()) {
            mailbox.refuseHeld();
            if (steps.delayTermination()) {
                steps.cancel();
            }
        }
        steps.begin(this::fulfilAhead);
        RunningStep step = steps.running();
        // A stall leaves its events in the inbox, so they must be there.
        if (step != null && step.isReady() && !(step.step().isStalled() && mailbox.hasAccepted())) {
            commit(step);
        } else if (mailbox.hasAccepted()
                && (step == null || step.isReady() || patience.isOver() || parts.writesDaprReminders())) {
            List<HistoryEvent> events = mailbox.acceptedEvents();
            write(
                    Commit.store(instance, events),
                    events.size(),
                    ledger.ofInbox(instance, events, instance.generation()));
        } else if (step != null && patience.isOver() && step.delaysBeginning()) {
            write(step.step().beginning(), 0, List.of());
        } else if (mailbox.needsVerification()) {
            whileBusy(store.checkCurrent(), true, nothing -> {});
        } else {
            rest();
        }
    }

    private Mono<List<HistoryEvent>> fulfilAhead(Step step) {
        return parts.writesDaprReminders()
                ? debts.fulfilAhead(ledger.ofStep(instance, step, step.commit(), true))
                : Mono.just(List.of());
    }

    private boolean hasWaiting() {
        return mailbox.hasWaiting() || steps.delayTermination() || steps.delayBeginning();
    }

    private void read(Letter letter) {
        try {
            if (letter.content() instanceof Letter.Event event) {
                HistoryEvent start = event.start();
                if (start != null && admission.needsStart(event.arrival().event(), start)) {
                    startWith(letter, start, event.arrival().event());
                } else {
                    admit(letter, event.arrival());
                }
            } else if (letter.content() instanceof Letter.Retry retry) {
                retry(letter, retry.executionId());
            } else if (letter.content() instanceof Letter.Wake wake) {
                wake(letter, wake.reminder());
            } else if (letter.content() instanceof Letter.Purge purge) {
                purge(letter, purge);
            } else if (letter.content() instanceof Letter.Fork fork) {
                fork(letter, fork.state());
            } else if (letter.content() instanceof Letter.StopCheck check) {
                if (check.findsStopIn(instance)) {
                    mailbox.answer(letter, null);
                } else {
                    letter.acknowledge();
                }
            } else if (letter.content() instanceof Letter.Inquiry inquiry) {
                mailbox.answer(
                        letter,
                        instance.hasResultOf(inquiry.task(), inquiry.generation())
                                ? null
                                : Refusal.NOT_COMPLETED.exception());
            }
        } catch (WorkflowException refusal) {
            mailbox.answer(letter, refusal);
        }
    }

    private void admit(Letter letter, Arrival arrival) {
        if (arrival.event().hasEventRaised() && steps.holdsRaisedEvents()) {
            mailbox.hold(letter);
            return;
        }
        switch (admission.judge(arrival)) {
            case ACCEPT -> {
                mailbox.accept(letter);
                // Reminders of an actor come one after the other, so timers that are due together would each have a
                // step.
                if (arrival.event().hasTimerFired() && letter.sender() != null) {
                    admission.acceptDueTimers(time.now()).forEach(mailbox::acceptOwn);
                }
            }
            case DROP -> drop(letter, arrival);
            case HOLD -> mailbox.hold(letter);
            case RESTART -> beginRun(letter, () -> Restart.of(instance, arrival.event(), time.now()));
        }
    }

    private void drop(Letter letter, Arrival arrival) {
        Obligation displaced = admission.displacedBy(arrival);
        if (displaced == null) {
            mailbox.answer(letter, null);
        } else if (displaced.kind() == Obligation.Kind.CREATE_TIMER) {
            Mono<Void> restored = parts.reminders().restoreTimer(displaced.run(), displaced.event());
            whileBusy(letter, restored.then(store.checkCurrent()), true, () -> {});
        } else {
            whileBusy(letter, guard.ensure().then(store.checkCurrent()), true, () -> debts.add(displaced, true));
        }
    }

    private void startWith(Letter letter, HistoryEvent start, HistoryEvent call) {
        beginRun(
                letter,
                () -> instance.exists()
                        ? Restart.withCall(instance, start, call, time.now())
                        : Commit.store(instance, List.of(start, call)));
    }

    private void beginRun(Letter letter, Supplier<Commit> first) {
        if (steps.isRunning() || !ledger.isSettled(instance)) {
            mailbox.hold(letter);
            return;
        }
        mailbox.accept(letter);
        mailbox.done();
        Commit commit = first.get();
        write(commit, 1, ledger.ofInbox(instance, commit.inbox(), commit.generation()));
    }

    private void retry(Letter letter, String executionId) {
        Run run = instance.run();
        if (run != null && !run.executionId().equals(executionId)) {
            // The reply to an earlier attempt may have been lost.
            mailbox.answer(
                    letter,
                    run.start().getInlayIsRetried()
                            ? null
                            : Refusal.INVALID.exception("another workflow has replaced the failed one: ", null));
            return;
        }
        RetryPlan plan = new RetryPlan(instance);
        // With Dapr's names, the deletion of a timer would hit that of the retry.
        if (steps.isRunning() || !debts.isEmpty()) {
            mailbox.hold(letter);
            return;
        }
        Commit commit = plan.commit(time.now());
        List<Obligation> owed = Obligations.all(new Instance(instance.id(), commit));
        whileBusy(letter, guard.ensure().then(store.write(instance, commit)), true, () -> committed(commit, 0, owed));
    }

    private void wake(Letter letter, String reminder) {
        guard.fired(reminder);
        steps.reminderFired(reminder);
        boolean isOwn = guard.isOwn(reminder);
        // daprd has fulfilled its obligations before its commit.
        boolean inherits = !isOwn && Guard.isGuard(reminder);
        List<Obligation> inherited = inherits ? ledger.inherited(instance) : replacementOf(reminder);
        isWokenInVain = !Guard.isGuard(reminder) && instance.inbox().isEmpty();
        boolean inheritsRow = inherits && indexRow.isIndexed();
        boolean isOwing = isOwing() || inheritsRow || inherited.stream().anyMatch(Obligation::needsGuard);
        // The guard also retries a step that cannot run, and keeps it reported as stuck.
        boolean waitsInBacklog = parts.effects().hasBacklog() && !steps.isInboxDue();
        Mono<Void> guarded = isOwing ? guard.renew(waitsInBacklog) : Mono.empty();
        whileBusy(letter, isOwn ? guarded : guarded.then(store.checkFence(inherits)), !isOwn, () -> {
            inherited.forEach(each -> debts.add(each, true));
            if (inheritsRow) {
                indexRow.inherit();
            }
        });
    }

    /** The name of daprd's reminder for a start does not tell whether it is early or of an earlier run, so the run gets its own. */
    private List<Obligation> replacementOf(String reminder) {
        return reminder.startsWith(Reminders.START)
                ? ledger.ofInbox(instance, instance.inbox(), instance.generation())
                : List.of();
    }

    private void purge(Letter letter, Letter.Purge purge) {
        Run run = instance.run();
        if (run == null) {
            throw Refusal.NOT_FOUND.exception();
        } else if (purge.isByRetention()
                && steps.isInboxDue()
                && instance.history().stall() == null) {
            // With Dapr's reminders, a short retention can be over before the commit of the last step.
            mailbox.hold(letter);
            return;
        } else if (!instance.hasEnded() && !purge.force()) {
            throw (instance.history().stall() == null ? Refusal.NOT_COMPLETED : Refusal.STALLED).exception();
        } else if (purge.isByRetention() && run.start().getInlayIsRetried() && !isRetentionOver()) {
            // The reminder is that of the failed run, and may have replaced the one of this end.
            whileBusy(letter, guard.ensure().then(store.checkCurrent()), true, () -> ledger.inherited(instance).stream()
                    .filter(each -> each.kind() == Obligation.Kind.SCHEDULE_PURGE)
                    .forEach(each -> debts.add(each, false)));
            return;
        } else if (instance.hasEnded()
                && !purge.isWithParent()
                && !ledger.isSettled(instance)
                && !(purge.force() && patience.isOver())) {
            mailbox.hold(letter);
            return;
        }
        debts.withdrawAll();
        // A reminder that is left fires without an effect.
        Mono<Void> cleanUp = parts.reminders()
                .deleteAll(run, instance.history().openTasks().toList(), !purge.isByRetention())
                .onErrorComplete();
        Mono<Void> guarded = indexRow.isIndexed() ? guard.ensure() : Mono.empty();
        Mono<Void> purged = guarded.then(store.purge(instance)).then(cleanUp).then(indexRow.remove());
        whileBusy(letter, purged.then(Mono.defer(guard::release)), true, () -> {
            parts.hindrances().clear(instance.id());
            end(Refusal.RETRY.exception());
        });
    }

    private boolean isRetentionOver() {
        HistoryEvent end = instance.history().end();
        Duration kept = end == null ? null : parts.effects().retention(end);
        return end != null
                && kept != null
                && !Events.instant(end.getTimestamp())
                        .plus(kept)
                        .isAfter(time.now().plus(CLOCK_SKEW));
    }

    private void fork(Letter letter, BackendWorkflowState fork) {
        if (instance.exists()) {
            throw new WorkflowException(
                    Refusal.EXISTS, "workflow '" + instance.id() + "' has already been created", null);
        } else if (mailbox.hasAccepted()) {
            mailbox.hold(letter);
            return;
        }
        Commit commit = Rerun.commit(fork, time.now());
        List<Obligation> owed = Obligations.of(instance, Rerun.run(instance.id(), commit), commit);
        whileBusy(letter, guard.ensure().then(store.write(instance, commit)), true, () -> committed(commit, 0, owed));
    }

    private void commit(RunningStep ready) {
        Step step = ready.step();
        Commit commit = ready.commit();
        steps.finish(step.isStalled());
        if (step.isStalled() && commit.appended().isEmpty()) {
            proceed();
        } else {
            write(
                    commit,
                    Math.max(0, step.taken() - instance.inbox().size()),
                    ledger.ofStep(instance, step, commit, false));
        }
    }

    /** @param letters how many of the accepted events the commit has */
    private void write(Commit commit, int letters, List<Obligation> owed) {
        boolean needsGuard = !commit.inbox().isEmpty()
                || owed.stream().anyMatch(Obligation::needsGuard)
                || indexRow.followsFrom(instance, commit);
        Mono<Void> guarded = needsGuard ? guard.ensure() : Mono.empty();
        whileBusy(guarded.then(store.write(instance, commit)), true, nothing -> {
            parts.observer().committed(instance, commit);
            committed(commit, letters, owed);
        });
    }

    private void committed(Commit commit, int letters, List<Obligation> owed) {
        isWokenInVain = false;
        boolean isNew = instance.run() == null;
        boolean changesRow = indexRow.followsFrom(instance, commit);
        boolean mayStop = StopRules.mayStop(instance, commit);
        List<Obligation> deletions = ledger.apply(instance, commit);
        if (changesRow) {
            indexRow.add(instance, isNew);
        }
        boolean hasGoneOn = !commit.appended().isEmpty() && instance.history().stall() == null;
        parts.hindrances().clear(instance.id(), hasGoneOn ? null : Hindrance.STORE);
        if (!steps.isRunning()) {
            patience.reset(false);
        }
        changed();
        if (mayStop) {
            parts.stops().apply(instance);
        }
        owed.forEach(each -> debts.add(each, false));
        deletions.forEach(each -> debts.add(each, false));
        mailbox.committed(letters);
    }

    private void changed() {
        admission = newAdmission();
        wantsAllAttempts = !StopRules.mayStop(instance);
        store.state().holds(instance.bytes() == 0 ? 0 : instance.bytes() + OWN_BYTES);
        if (instance.exists()) {
            WorkflowMetadata current = instance.metadata();
            status = current;
            parts.watchers().publish(current);
        }
    }

    private Admission newAdmission() {
        return new Admission(instance, parts.rules().maxBytes());
    }

    private boolean isOwing() {
        return debts.needGuard() || indexRow.isOpen() || steps.isInboxDue();
    }

    /** Nothing can be done until a letter, the worker or an obligation is back. */
    private void rest() {
        if (hasWaiting()) {
            patience.start();
        } else {
            patience.reset(patience.isOver() && steps.isRunning());
        }
        if (steps.isRunning() || isOwing()) {
            return;
        }
        // The result of a task that runs elsewhere will soon need the guard again, so it is left to expire.
        if (guard.exists()
                && (instance.hasEnded() || instance.history().openTasks().allMatch(HistoryEvent::hasTimerCreated))) {
            guard.release().subscribe();
        }
        if ((instance.hasEnded() || !instance.exists() || isWokenInVain) && debts.isEmpty() && mailbox.isEmpty()) {
            // A call that has begun may still bring work, such as the start of a new run.
            store.state().endIfUnused(() -> serial.execute(this::advance));
        }
    }

    private void losePatience() {
        patience.reset(hasWaiting());
        mailbox.rereadHeld();
    }

    /** Acknowledges the letter after the work. */
    private void whileBusy(Letter letter, Mono<Void> work, boolean verifies, Runnable then) {
        whileBusy(work, verifies, nothing -> {
            mailbox.done();
            try {
                then.run();
            } finally {
                letter.acknowledge();
            }
        });
    }

    /** @param verifies whether the work shows that this activation has the current state */
    private <T> void whileBusy(Mono<T> work, boolean verifies, Consumer<@Nullable T> then) {
        isBusy = true;
        long mark = mailbox.mark();
        work.singleOptional()
                .subscribe(
                        result -> execute(() -> {
                            isBusy = false;
                            if (verifies) {
                                mailbox.verified(mark);
                            }
                            if (ending == null) {
                                then.accept(result.orElse(null));
                            }
                        }),
                        error -> serial.execute(() -> fail(error)));
    }

    private void fail(Throwable error) {
        parts.hindrances().failed(instance.id(), error);
        end(
                error instanceof WorkflowException
                        ? error
                        : Refusal.RETRY.exception(ErrorMessages.of(error) + ": ", error));
    }

    private void end(Throwable reason) {
        if (ending == null) {
            ending = reason;
            status = null;
            wantsAllAttempts = false;
            patience.reset(false);
            steps.cancel();
            debts.withdrawAll();
            indexRow.withdraw();
            store.state().end();
        }
        mailbox.refuseAll(reason);
    }
}
