package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.Failures;
import dev.inlay.internal.workflow.typed.bytecode.CallStack;
import dev.inlay.internal.workflow.typed.bytecode.LazyStack;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.protocol.internal.workflow.StopReason;
import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.ChildWorkflowFailure;
import dev.inlay.workflow.TaskCancellation;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stops branches and their calls. A branch gets the exception once, where it waits or takes its next step. A call that is under way is
 * awaited, so that the code knows whether it was done. Only for the code of the workflow.
 */
final class Cancellation {

    private enum Reason {
        CANCELLATION,
        TIMEOUT
    }

    private record FailedSignal(WorkflowFailure failure) implements Supplier<WorkflowFailure> {

        @Override
        public WorkflowFailure get() {
            return failure;
        }

        /** Whether a {@code catch} would take it for the failure of its own step. */
        boolean isOfStep() {
            return failure instanceof ActivityFailure
                    || failure instanceof ChildWorkflowFailure
                    || failure instanceof TaskCancellation;
        }
    }

    private final WorkflowGeneration run;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final Branches branches;
    private final ExecutorVersion version;
    private final Set<Reason> reasons = EnumSet.noneOf(Reason.class);

    /** What the {@code @Run} method gets after its present interruption, if it goes on. */
    private final Deque<Supplier<WorkflowFailure>> laterInterruptions = new ArrayDeque<>(0);

    /** Null until the workflow is cancelled or has timed out. */
    private @Nullable Supplier<WorkflowFailure> ofWorkflow;

    private boolean isStopping;
    private boolean isEnding;

    Cancellation(
            WorkflowGeneration run,
            Journal journal,
            Dispatcher dispatcher,
            Branches branches,
            ExecutorVersion version) {
        this.run = run;
        this.journal = journal;
        this.dispatcher = dispatcher;
        this.branches = branches;
        this.version = version;
    }

    void cancelWorkflow() {
        cancelAll(Reason.CANCELLATION, () -> new WorkflowCancellation(run.instanceId()));
    }

    void timeOut() {
        cancelAll(Reason.TIMEOUT, Cancellation::timeout);
    }

    static WorkflowFailure timeout() {
        return new WorkflowFailure(
                TimeoutException.class.getName(), "the workflow has not ended within its timeout", null);
    }

    /** A caller that repeats its request must not abort what the code does about the first one. */
    private void cancelAll(Reason reason, Supplier<WorkflowFailure> failure) {
        if (reasons.add(reason) && (ofWorkflow == null || (!isEnding && version.isThird()))) {
            ofWorkflow = failure;
            branches.overtakeBacklog();
            stop(
                    reach(branches.root, branch -> true),
                    failure,
                    inCurrentVersion(StopReason.STOP_REASON_WORKFLOW_CANCELLED));
            interruptRoot(failure);
        }
    }

    /** Ahead of the failures of signals, so that a workflow which catches nothing ends as cancelled. */
    private void interruptRoot(Supplier<WorkflowFailure> failure) {
        Supplier<WorkflowFailure> pending = branches.root.interruption;
        boolean isNext = pending == null || pending instanceof FailedSignal;
        if (pending != null) {
            laterInterruptions.addFirst(isNext ? pending : failure);
        }
        branches.root.interruption = isNext ? failure : pending;
    }

    private StopReason inCurrentVersion(StopReason reason) {
        return version.cancelsAllWork() ? reason : StopReason.STOP_REASON_NONE;
    }

    boolean isCancelled() {
        return ofWorkflow != null;
    }

    void cancelTask(Branch task) {
        if (!task.hasEnded && !task.wasInterrupted) {
            stopTask(task, branch -> !branch.wasInterrupted);
        }
    }

    /** For {@code Task.cancel}. Under strict runs, it also reaches a function that has survived another reason to stop. */
    void cancelOnRequest(Branch task) {
        if (!task.hasEnded
                && task.wasInterrupted
                && task.interruption == null
                && !task.isCancelled
                && version.isStrict()) {
            stopTask(task, branch -> branch.interruption == null && !branch.isCancelled);
        } else {
            cancelTask(task);
        }
    }

    private void stopTask(Branch task, Predicate<Branch> isIncluded) {
        task.isCancelled = true;
        stop(reach(task, isIncluded), TaskCancellation::new, StopReason.STOP_REASON_TASK_CANCELLED);
    }

    /** A signal method has failed. The {@code @Run} method gets the failure at its next step, but not in a compensation. */
    void failRoot(WorkflowFailure failure) {
        if (branches.root.interruption == null) {
            branches.root.interruption = new FailedSignal(failure);
        } else {
            laterInterruptions.add(new FailedSignal(failure));
        }
        if (!branches.root.isCompensating) {
            stopWork(false);
        }
    }

    /** @param endsRun otherwise signal and update methods go on */
    void stopWork(boolean endsRun) {
        isStopping = endsRun;
        if (endsRun && !isEnding) {
            isEnding = true;
            branches.overtakeBacklog();
        }
        List<Branch> reached = reach(branches.root, branch -> !branch.wasInterrupted);
        reached.removeIf(branch -> !endsRun && branch.kind == Branch.Kind.HANDLER);
        stop(reached, TaskCancellation::new, inCurrentVersion(StopReason.STOP_REASON_UNWANTED));
    }

    void workHasStopped() {
        isStopping = false;
    }

    /** Whether the run has failed, and only cleans up. */
    boolean isEnding() {
        return isEnding;
    }

    /** Whether the workflow is cancelled, and its code has not begun to clean up. */
    boolean forbidsWork() {
        return ofWorkflow != null && version.cancelsAllWork() && (isStopping || branches.root.isInterrupted());
    }

    /** Whether a cancellation would stop a step or a wait of this branch or its tasks. */
    boolean wouldStop(Branch top) {
        List<Branch> reached = reach(top, branch -> true);
        return !callsOf(reached).isEmpty()
                || reached.stream()
                        .anyMatch(branch -> !branch.hasEnded && branch.calls.isEmpty() && branch.uncancellable == 0);
    }

    /** A message after the cancellation begins no work until the code cleans up, which may depend on that message. */
    void passOnTo(Branch late) {
        if (forbidsWork()) {
            late.isLate = true;
            late.interrupt(Objects.requireNonNull(ofWorkflow));
        } else if (late.parent != null && late.parent.isLate && late.parent.interruption != null && version.isThird()) {
            late.isLate = true;
            late.interrupt(late.parent.interruption);
        }
    }

    /** For a message that was waiting for its turn when the run was cancelled or failed. It is stopped like a method that had begun. */
    void passOnToOvertaken(Branch handler) {
        passOnTo(handler);
        if (!handler.isLate && version.isThird()) {
            handler.isLate = true;
            handler.interrupt(ofWorkflow == null ? TaskCancellation::new : ofWorkflow);
        }
    }

    /** While the workflow is suspended, its code does not see a cancellation, but the tasks of this step would begin. */
    void beforeCommit() {
        if (!isCancelled() && version.cancelsAllWork() && journal.events().holdsCancellation()) {
            for (OpenCall call : callsOf(reach(branches.root, branch -> true))) {
                if (!withdraw(call)) {
                    stopAttempt(call, StopReason.STOP_REASON_WORKFLOW_CANCELLED);
                }
            }
        }
    }

    private List<Branch> reach(Branch top, Predicate<Branch> isIncluded) {
        List<Branch> reached = new ArrayList<>(List.of(top));
        for (int i = 0; i < reached.size(); i++) {
            reached.get(i).children.stream()
                    .filter(child -> !child.isProtected)
                    .filter(isIncluded)
                    .forEachOrdered(reached::add);
        }
        return reached;
    }

    private List<OpenCall> callsOf(List<Branch> owners) {
        return owners.stream()
                .flatMap(branch -> branch.calls.stream())
                .filter(call -> !call.isProtected())
                .sorted(Comparator.comparingInt(OpenCall::id))
                .toList();
    }

    /** After a cancellation, the tasks that are not stored yet never begin. */
    private void stop(List<Branch> reached, Supplier<WorkflowFailure> failure, StopReason reason) {
        boolean withdraws = reason.compareTo(StopReason.STOP_REASON_WORKFLOW_CANCELLED) >= 0;
        reached.stream().filter(branch -> branch.kind != Branch.Kind.RUN).forEach(branch -> branch.interrupt(failure));
        for (OpenCall call : callsOf(reached)) {
            if (withdraws && withdraw(call)) {
                dispatcher.forget(call.work().taskId());
                call.work().skip();
            } else {
                stopAttempt(call, reason);
                call.work().abandon();
            }
        }
    }

    private void stopAttempt(OpenCall call, StopReason reason) {
        if (call.work() instanceof ActivityCall activity && activity.hasStoppableAttempt()) {
            journal.stop(activity.taskId(), reason);
        }
    }

    private boolean withdraw(OpenCall call) {
        return journal.withdraw(call.work().taskId());
    }

    /** Whether a cancellation spares the call or function that begins now. */
    boolean isProtected(CallStack stack) {
        return branches.current().uncancellable > 0 || version.isCleanup(stack);
    }

    /** Throws a cancellation that keeps the call from beginning. Returns whether a later one spares it. */
    BooleanSupplier beforeCall(LazyStack stack) {
        Branch root = branches.root;
        if (branches.running().isEmpty() && root.uncancellable == 0 && !root.isInterrupted()) {
            return () -> version.isCleanup(stack.get());
        }
        boolean isProtected = isProtected(stack.get());
        throwIfInterrupted(isProtected, null);
        return () -> isProtected;
    }

    /** A handler cannot take the stack of the call in which the {@code @Run} method waits. */
    void beforeHandler() {
        branches.root.calls.forEach(OpenCall::isProtected);
    }

    /** For a wait. */
    void throwIfInterrupted() {
        throwIfInterrupted(false, null, version::isStrict);
    }

    /** @param failed the task whose exception the code would get otherwise */
    void throwIfInterrupted(boolean isProtected, @Nullable Outcome failed) {
        throwIfInterrupted(isProtected, failed, version::isThird);
    }

    /** @param hidesClass whether the failure of a signal's step loses its class here. Around a wait, the code of an open run may catch it on purpose */
    private void throwIfInterrupted(boolean isProtected, @Nullable Outcome failed, BooleanSupplier hidesClass) {
        Branch branch = branches.current();
        if (branch.isInterrupted() && !dispatcher.isReadOnly() && !isProtected) {
            WorkflowFailure failure =
                    Objects.requireNonNull(branch.interruption).get();
            if (branch.interruption instanceof FailedSignal signal && signal.isOfStep() && hidesClass.getAsBoolean()) {
                failure = new WorkflowFailure(failure.type(), Failures.messageOf(failure), failure);
            }
            boolean hasNext = branch.kind == Branch.Kind.RUN && !laterInterruptions.isEmpty() && version.isThird();
            branch.interruption = hasNext ? laterInterruptions.remove() : null;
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
