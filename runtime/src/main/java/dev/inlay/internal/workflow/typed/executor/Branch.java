package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.typed.bytecode.ResultUse;
import dev.inlay.internal.workflow.typed.declaration.Signature;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.workflow.WorkflowFailure;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One sequence of steps in a run. The branches form a tree, along which a cancellation spreads. Only for the code of the workflow. */
final class Branch {

    enum Kind {
        /** The {@code @Run} method, which is the root. */
        RUN,
        /** A function of {@code WorkflowContext.async}. */
        ASYNC,
        /** A call of a signal or update method. */
        HANDLER
    }

    /**
     * A call that has returned a placeholder, so that the function of its branch has ended without waiting.
     *
     * @param reader converts the real result
     */
    record TailCall(
            OpenCall call,
            Signature signature,
            Function<String, @Nullable Object> reader,
            ResultUse use,
            @Nullable Object placeholder) {}

    final Kind kind;
    final @Nullable Branch parent;

    /** The class of its lambda, or its method. */
    final Object code;

    /** Whether the cancellation of its parent spares it. */
    final boolean isProtected;

    /** The handler that it is or belongs to, unless that has opted out of {@link HandlerExclusion}. */
    private final @Nullable Branch exclusiveHandler;

    /** Those that have not ended, or that have open calls or children themselves. */
    final Set<Branch> children = new LinkedHashSet<>();

    final Set<OpenCall> calls = new LinkedHashSet<>();

    /** At most one, except in version 1 of the executor. */
    final List<TailCall> tailCalls = new ArrayList<>();

    /** Null while it runs on the thread of its parent. */
    @Nullable Coroutine coroutine;

    int suspendedChildren;
    boolean hasWaited;
    boolean hasEnded;
    boolean isCompensating;

    /** Whether it is in {@code await} or {@code sleep}. */
    boolean awaitsCondition;

    /** How often it has taken a {@link BranchLock} without releasing it. */
    int locks;

    /** Whether it is suspended in an uncancellable block, or before the end of a {@code finally} block. */
    boolean hasUnfinishedCleanup;

    /** The depth of its uncancellable blocks. */
    int uncancellable;

    /** What its code gets at the next step. */
    @Nullable Supplier<WorkflowFailure> interruption;

    boolean wasInterrupted;

    /** Whether it has begun after the cancellation of the workflow. It can still set fields, because only its calls and waits throw. */
    boolean isLate;

    /** By {@code Task.cancel}. */
    boolean isCancelled;

    /** The interruption that its code has got, and the failed task whose exception that has replaced. */
    @Nullable WorkflowFailure thrown;

    @Nullable Outcome replaced;

    /** Whether the run waits for it before it completes; null if that depends on the parent. */
    private @Nullable Boolean isAwaited;

    Branch(Kind kind, @Nullable Branch parent, Object code, boolean isProtected) {
        this.kind = kind;
        this.parent = parent;
        this.code = code;
        this.isProtected = isProtected;
        this.isCompensating = kind == Kind.ASYNC && parent != null && parent.isCompensating;
        this.exclusiveHandler = code instanceof WorkflowClass.Handler method
                ? (method.isConcurrent() ? null : this)
                : (parent == null ? null : parent.exclusiveHandler);
    }

    void interrupt(Supplier<WorkflowFailure> failure) {
        interruption = failure;
        wasInterrupted = true;
    }

    boolean isInterrupted() {
        return interruption != null && uncancellable == 0;
    }

    void setAwaited(boolean value) {
        isAwaited = value;
    }

    boolean isAwaited() {
        return lineage()
                .map(branch -> branch.isAwaited)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(true);
    }

    /** Null also after the end of that handler, whose tasks then are like those of the {@code @Run} method. */
    @Nullable Branch exclusiveHandler() {
        return exclusiveHandler == null || exclusiveHandler.hasEnded ? null : exclusiveHandler;
    }

    boolean belongsToHandler() {
        return lineage().anyMatch(branch -> branch.kind == Kind.HANDLER);
    }

    boolean belongsToProtectedHandler() {
        return lineage().anyMatch(branch -> branch.kind == Kind.HANDLER && branch.isProtected);
    }

    /** This branch and its ancestors, without the root. */
    Stream<Branch> lineage() {
        return Stream.iterate(this, branch -> branch.parent != null, branch -> Objects.requireNonNull(branch.parent));
    }

    /** Removes from the tree what can no longer be cancelled. */
    void prune() {
        if (!hasEnded) {
            return;
        }
        lineage()
                .takeWhile(branch -> branch.hasEnded && branch.children.isEmpty() && branch.calls.isEmpty())
                .forEachOrdered(
                        branch -> Objects.requireNonNull(branch.parent).children.remove(branch));
    }
}
