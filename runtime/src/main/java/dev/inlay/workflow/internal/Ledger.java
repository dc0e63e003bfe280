package dev.inlay.workflow.internal;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.workflow.internal.core.Commit;
import dev.inlay.workflow.internal.core.Events;
import dev.inlay.workflow.internal.core.Instance;
import dev.inlay.workflow.internal.core.Obligation;
import dev.inlay.workflow.internal.core.Obligation.Kind;
import dev.inlay.workflow.internal.core.Obligations;
import dev.inlay.workflow.internal.core.Run;
import dev.inlay.workflow.internal.core.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Decides which {@link Debts} an activation of a workflow takes on, and which it withdraws. Only for tasks of its {@link Serial}. */
final class Ledger {

    private final WorkflowActor.Parts parts;
    private final Debts debts;
    private final Steps steps;

    /** Whether this activation has taken on what the end of the workflow owes. */
    private boolean knowsEnd;

    Ledger(WorkflowActor.Parts parts, Debts debts, Steps steps) {
        this.parts = parts;
        this.debts = debts;
        this.steps = steps;
    }

    /** @param areAhead whether those are wanted that precede the commit, or the others */
    List<Obligation> ofStep(Instance instance, Step step, Commit commit, boolean areAhead) {
        Run run = step.run();
        return run == null
                ? List.of()
                : Obligations.of(instance, run, commit).stream()
                        .filter(each -> parts.effects().isNeeded(each) && areAhead == isAhead(each, commit))
                        .toList();
    }

    /** If only some overwritten events were stored, the repeated step would give its tasks other ids. */
    private boolean isAhead(Obligation obligation, Commit commit) {
        return parts.writesDaprReminders()
                && obligation.needsGuard()
                && commit.replaced().isEmpty();
    }

    /** What storing these events owes: the timer of a start in the future. */
    List<Obligation> ofInbox(Instance instance, List<HistoryEvent> events, long generation) {
        return Obligations.toStart(instance, events, generation).stream()
                .filter(timer ->
                        !steps.hasReached(Events.instant(timer.run().start().getScheduledStartTimestamp())))
                .toList();
    }

    /** What an earlier activation may have left unfulfilled. */
    List<Obligation> inherited(Instance instance) {
        return Obligations.all(instance).stream()
                .filter(parts.effects()::isNeeded)
                .toList();
    }

    /** Whether the parent and the children of a workflow that has ended know that. Otherwise it tells them. */
    boolean isSettled(Instance instance) {
        if (!knowsEnd) {
            // The guard of the activation that has committed the end covers these.
            knowsEnd = true;
            Obligations.all(instance).stream().filter(Ledger::isMessage).forEach(each -> debts.add(each, true));
        }
        return !debts.has(Ledger::isMessage);
    }

    private static boolean isMessage(Obligation obligation) {
        return obligation.kind() == Kind.TELL_PARENT || obligation.kind() == Kind.TERMINATE_CHILD;
    }

    /** Applies a commit that has been written, and withdraws what it has made needless. Returns the deletions of obsolete timers. */
    List<Obligation> apply(Instance instance, Commit commit) {
        Run before = instance.run();
        List<Obligation> deletions = new ArrayList<>();
        boolean isNewRun = commit.generation() != instance.generation();
        if (before != null
                && isNewRun
                && !instance.hasEnded()
                && parts.reminders().areTimersDistinct()) {
            instance.history()
                    .openTasks()
                    .filter(HistoryEvent::hasTimerCreated)
                    .forEach(timer -> deletions.add(new Obligation(Kind.DELETE_TIMER, before, timer)));
        }
        // The results that stay in the inbox were seen when they came.
        List<HistoryEvent> stored = commit.inbox()
                .subList(instance.keptOfInbox(commit), commit.inbox().size());
        List<HistoryEvent> obsolete = instance.apply(commit);
        Run run = instance.run();
        if (run != null) {
            obsolete.forEach(timer -> deletions.add(new Obligation(Kind.DELETE_TIMER, run, timer)));
            Stream.concat(commit.appended().stream(), stored.stream())
                    .map(Events::resolvedTask)
                    .filter(Objects::nonNull)
                    .forEach(task -> debts.withdraw(run, task));
            for (HistoryEvent event : commit.replaced().values()) {
                if (event.hasInlayRetry()) {
                    debts.withdraw(run, event.getInlayRetry().getReplacedTask());
                }
            }
        }
        if (isNewRun || instance.hasEnded()) {
            debts.withdrawTasks();
        }
        knowsEnd = instance.hasEnded() && !commit.appended().isEmpty();
        return deletions;
    }
}
