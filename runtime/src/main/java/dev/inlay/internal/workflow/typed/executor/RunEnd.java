package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.Failures;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.workflow.WorkflowFailure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** What a run waits for before it ends, and its compensations. Only for the code of the workflow. */
final class RunEnd {

    private final WorkflowGeneration run;
    private final Journal journal;
    private final Branches branches;
    private final Cancellation cancellation;
    private final ExecutorVersion version;
    private final Deque<Runnable> compensations = new ArrayDeque<>();

    /** The failures that no code has seen. */
    private final Map<Branch, Supplier<WorkflowFailure>> unseen = new LinkedHashMap<>();

    RunEnd(
            WorkflowGeneration run,
            Journal journal,
            Branches branches,
            Cancellation cancellation,
            ExecutorVersion version) {
        this.run = run;
        this.journal = journal;
        this.branches = branches;
        this.cancellation = cancellation;
        this.version = version;
    }

    void failed(Branch branch, Supplier<WorkflowFailure> failure) {
        if (branch.lineage().noneMatch(each -> each.isCancelled)) {
            unseen.put(branch, failure);
        }
    }

    void joined(Branch branch) {
        unseen.remove(branch);
    }

    /**
     * Before the run completes or continues as new. Otherwise a task that nobody joins would lose its retries, or never begin.
     *
     * @param check is called each time the run has to wait for another event
     */
    void finish(Runnable check) {
        do {
            branches.runOthers();
            if (!isIdle()) {
                cancellation.waitUnlessInterrupted(() -> {
                    boolean isIdle = isIdle();
                    if (!isIdle) {
                        check.run();
                    }
                    return isIdle;
                });
                cancellation.throwIfInterrupted();
            }
        } while (cancelLosersWithCleanup());
        if (branches.root.isInterrupted()
                && version.cancelsAllWork()
                && unseen.keySet().stream().anyMatch(branch -> branch.wasInterrupted && branch.isAwaited())) {
            cancellation.throwIfInterrupted();
        }
    }

    private boolean isIdle() {
        return !branches.hasOpenMessages()
                && branches.running().stream().noneMatch(Branch::isAwaited)
                && branches.calls().stream().noneMatch(call -> call.owner().isAwaited());
    }

    /** The run does not wait for the losers of {@code any}, but their {@code finally} blocks must run. */
    private boolean cancelLosersWithCleanup() {
        List<Branch> losers = branches.running().stream()
                .filter(branch -> branch.hasUnfinishedCleanup)
                .toList();
        for (Branch loser : losers) {
            loser.setAwaited(true);
            cancellation.cancelTask(loser);
        }
        return !losers.isEmpty();
    }

    void warnOfUnseenFailures() {
        // That of a signal method, after the last step of the @Run method.
        if (branches.root.interruption != null && !cancellation.isCancelled()) {
            unseen.put(branches.root, branches.root.interruption);
        }
        unseen.keySet().removeIf(branch -> branch.wasInterrupted && branch.kind == Branch.Kind.ASYNC);
        if (!unseen.isEmpty() && !journal.isReplaying()) {
            LoggerFactory.getLogger(RunEnd.class)
                    .warn(
                            "The workflow '{}' ignores the failure of {} of its tasks, the first being: {} (cure: join the task, or catch the failure in its function)",
                            run.instanceId(),
                            unseen.size(),
                            Failures.messageOf(unseen.values().iterator().next().get()));
        }
    }

    void onFailure(Runnable compensation) {
        compensations.push(compensation);
    }

    boolean hasCompensations() {
        return !compensations.isEmpty();
    }

    /** Stops all work, waits for its end, and runs the compensations. Throws what one of them throws. */
    void unwind(boolean endsRun) {
        Branch root = branches.root;
        if (root.isCompensating) {
            return;
        }
        // A step that is under way could otherwise have its effect after it was undone, or after its permit was
        // returned.
        cancellation.stopWork(endsRun);
        root.isCompensating = true;
        root.uncancellable++;
        try {
            awaitWork();
            cancellation.workHasStopped();
            while (hasCompensations()) {
                compensations.pop().run();
                awaitWork();
            }
        } finally {
            root.uncancellable--;
            root.isCompensating = false;
        }
    }

    private void awaitWork() {
        branches.runOthers();
        branches.waitUntil(() -> branches.calls().isEmpty()
                && branches.running().stream().noneMatch(RunEnd::willEnd)
                && !(branches.hasBacklog() && version.isThird()));
    }

    /** A handler that was not stopped may wait for the {@code @Run} method, which must therefore not wait for it. */
    private static boolean willEnd(Branch branch) {
        return branch.lineage().anyMatch(each -> each.wasInterrupted)
                || (branch.isAwaited() && !branch.belongsToHandler());
    }
}
