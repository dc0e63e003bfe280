package dev.inlay.workflow.internal.typed;

import dev.inlay.workflow.TaskCancellation;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowFailure;
import dev.inlay.workflow.internal.core.Run;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stops branches and their calls. A branch gets the exception once, where it waits or takes its next step. A call that is under way is
 * awaited, so that the code knows whether it was done. Only for the code of the workflow.
 */
final class Cancellation {

    private final Run run;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final Branches branches;
    private final ExecutorVersion version;
    private boolean isCancelled;
    private boolean isStopping;

    Cancellation(Run run, Journal journal, Dispatcher dispatcher, Branches branches, ExecutorVersion version) {
        this.run = run;
        this.journal = journal;
        this.dispatcher = dispatcher;
        this.branches = branches;
        this.version = version;
    }

    /** A caller that repeats its request must not abort what the code does about the first one. */
    void cancelWorkflow() {
        if (!isCancelled) {
            isCancelled = true;
            stop(reach(branches.root, branch -> true), this::ofWorkflow, version.cancelsAllWork());
            branches.root.interruption = this::ofWorkflow;
        }
    }

    private WorkflowFailure ofWorkflow() {
        return new WorkflowCancellation(run.instanceId());
    }

    void cancelTask(Branch task) {
        if (!task.hasEnded && !task.wasInterrupted) {
            task.isCancelled = true;
            stop(reach(task, branch -> !branch.wasInterrupted), TaskCancellation::new, true);
        }
    }

    /** A signal method has failed. The {@code @Run} method gets the failure at its next step, but not in a compensation. */
    void failRoot(WorkflowFailure failure) {
        if (branches.root.interruption == null) {
            branches.root.interruption = () -> failure;
        }
        if (!branches.root.isCompensating) {
            stopWork(false);
        }
    }

    /** @param endsRun otherwise signal and update methods go on */
    void stopWork(boolean endsRun) {
        isStopping = endsRun;
        List<Branch> reached = reach(branches.root, branch -> !branch.wasInterrupted);
        reached.removeIf(branch -> !endsRun && branch.kind == Branch.Kind.HANDLER);
        stop(reached, TaskCancellation::new, false);
    }

    void workHasStopped() {
        isStopping = false;
    }

    /** A message after the cancellation begins no work until the code cleans up, which may depend on that message. */
    void passOnTo(Branch late) {
        if (isCancelled && version.cancelsAllWork() && (isStopping || branches.root.isInterrupted())) {
            late.isLate = true;
            late.interrupt(this::ofWorkflow);
        }
    }

    /** While the workflow is suspended, its code does not see a cancellation, but the tasks of this step would begin. */
    void beforeCommit() {
        if (!isCancelled && version.cancelsAllWork() && journal.holdsCancellation()) {
            callsOf(reach(branches.root, branch -> true)).forEach(this::withdraw);
        }
    }

    private List<Branch> reach(Branch top, Predicate<Branch> isIncluded) {
        List<Branch> reached = new ArrayList<>(List.of(top));
        for (int i = 0; i < reached.size(); i++) {
            reached.get(i).children.stream()
                    .filter(child -> !spares(child.isProtected))
                    .filter(isIncluded)
                    .forEachOrdered(reached::add);
        }
        return reached;
    }

    private List<OpenCall> callsOf(List<Branch> owners) {
        return owners.stream()
                .flatMap(branch -> branch.calls.stream())
                .filter(call -> !spares(call.isProtected()))
                .sorted(Comparator.comparingInt(OpenCall::id))
                .toList();
    }

    private boolean spares(boolean isProtected) {
        if (isProtected) {
            version.requireCurrent();
        }
        return isProtected;
    }

    /** @param withdraws whether the tasks that are not stored yet never begin */
    private void stop(List<Branch> reached, Supplier<WorkflowFailure> failure, boolean withdraws) {
        reached.stream().filter(branch -> branch.kind != Branch.Kind.RUN).forEach(branch -> branch.interrupt(failure));
        for (OpenCall call : callsOf(reached)) {
            if (withdraws && withdraw(call)) {
                dispatcher.forget(call.work().taskId());
                call.work().skip();
            } else {
                call.work().abandon();
            }
        }
    }

    private boolean withdraw(OpenCall call) {
        boolean isWithdrawn = journal.withdraw(call.work().taskId());
        if (isWithdrawn) {
            version.requireCurrent();
        }
        return isWithdrawn;
    }

    /** Whether a cancellation spares the call or function that begins now. */
    boolean isProtected(CallStack stack) {
        return branches.current().uncancellable > 0 || version.isCleanup(stack);
    }

    void throwIfInterrupted() {
        throwIfInterrupted(false, null);
    }

    /** @param failed the task whose exception the code would get otherwise */
    void throwIfInterrupted(boolean isProtected, @Nullable Outcome failed) {
        Branch branch = branches.current();
        if (branch.isInterrupted() && !dispatcher.isReadOnly() && !spares(isProtected)) {
            if (branch.kind != Branch.Kind.RUN) {
                version.requireCurrent();
            }
            WorkflowFailure failure =
                    Objects.requireNonNull(branch.interruption).get();
            branch.interruption = null;
            branch.thrown = failure;
            branch.replaced = failed;
            throw failure;
        }
    }

    /** Waits until the condition holds, or {@link #throwIfInterrupted} would throw. */
    void waitUnlessInterrupted(BooleanSupplier condition) {
        Branch branch = branches.current();
        branches.waitUntil(() -> branch.isInterrupted() || condition.getAsBoolean());
    }

    <T extends @Nullable Object> T uncancellable(Supplier<T> code) {
        Branch branch = branches.current();
        branch.uncancellable++;
        try {
            return code.get();
        } finally {
            branch.uncancellable--;
        }
    }
}
