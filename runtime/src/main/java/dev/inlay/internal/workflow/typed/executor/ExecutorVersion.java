package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.codec.CodecException;
import dev.inlay.internal.call.ReturnStyle;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.bytecode.CallStack;
import dev.inlay.internal.workflow.typed.bytecode.ResultUse;
import dev.inlay.internal.workflow.typed.declaration.InheritedType;
import dev.inlay.internal.workflow.typed.declaration.Signature;
import dev.inlay.internal.workflow.typed.declaration.Values;
import dev.inlay.internal.workflow.typed.history.Abort;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.internal.workflow.typed.history.Recording;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All that differs between the versions of the executor. A run keeps the lowest version that has taken one of its steps, so that its history
 * replays to the same result. Only for the code of the workflow.
 */
public final class ExecutorVersion {

    public static final int CURRENT = 3;

    /** Begins the entries among the stored values of {@code once} that are no values, but name a version or a rule that the run relies on. */
    public static final String REQUIREMENT = "needs_executor_";

    private final boolean isFirst;
    private final boolean isThird;
    private final Journal journal;
    private final Abort abort;
    private final Set<String> requirements;

    /** The rules that the run has once done without, by their requirements. */
    private final Set<String> declined = new HashSet<>(0);

    private boolean hasExcludedHandlers;

    ExecutorVersion(Recording recording, Journal journal, Abort abort) {
        this.isFirst = recording.executor == 1;
        this.isThird = recording.executor >= 3;
        this.requirements = recording.requirements;
        this.journal = journal;
        this.abort = abort;
    }

    /** Whether the run has the corrections of version 3. */
    boolean isThird() {
        return isThird;
    }

    /** For a handler that has to wait for another one, if so. */
    boolean excludesHandlers() {
        hasExcludedHandlers = follows(REQUIREMENT + "3_exclusive_handlers");
        return hasExcludedHandlers;
    }

    /** Whether a handler has had to wait for another one so far. */
    boolean hasExcludedHandlers() {
        return hasExcludedHandlers;
    }

    /** For a place where a run without the marker of strict runs has taken other steps. */
    boolean isStrict() {
        return follows(REQUIREMENT + "3_strict_runs");
    }

    /** The first place where a rule matters decides for the whole run. A history that has passed that place without the marker keeps its steps. */
    private boolean follows(String requirement) {
        if (requirements.contains(requirement)) {
            return true;
        } else if (!isThird || journal.isReplaying() || declined.contains(requirement)) {
            declined.add(requirement);
            return false;
        }
        requirements.add(requirement);
        journal.notes().addValues(requirement);
        return true;
    }

    /** Otherwise a branch that never waits runs on the thread of its parent, and sees its thread-locals and locks. */
    boolean startsThreadForEachBranch() {
        return isThird;
    }

    /** Version 1 gives each call in a function a placeholder, whatever the function does with it. */
    ResultUse useOfResult(CallStack stack) {
        return isFirst ? ResultUse.RETURNED : stack.resultUse();
    }

    void checkMayWait(Branch branch) {
        if (isFirst && branch.kind == Branch.Kind.ASYNC) {
            throw refusal("waits");
        }
    }

    /**
     * How the result of a function follows from that of its tail call. Version 1 guesses that from what the function has returned.
     *
     * @param hasResult false for a {@code Runnable}
     */
    ResultUse useAfterReturn(Branch branch, boolean hasResult, @Nullable Object returned) {
        if (branch.tailCalls.size() != 1) {
            if (isFirst) {
                throw refusal("makes " + branch.tailCalls.size() + " calls");
            }
            return ResultUse.OTHER;
        }
        Branch.TailCall call = branch.tailCalls.get(0);
        Signature signature = call.signature();
        if (!hasResult) {
            return ResultUse.DISCARDED;
        } else if (!isFirst) {
            return call.use();
        } else if (Objects.equals(returned, call.placeholder()) || (!signature.hasResult() && returned != null)) {
            return ResultUse.RETURNED;
        } else if (returned == null && signature.style() != ReturnStyle.VALUE) {
            return ResultUse.UNWRAPPED;
        }
        throw refusal("changes the result of a call");
    }

    private Abort.Signal refusal(String deed) {
        return abort.misuse(
                deed
                        + " in WorkflowContext.async, which a run that has begun with version 1 of the executor cannot do (cure: return the result of one call as it is, until this run has ended)");
    }

    /** Version 1 cancels a call in a {@code finally} block like any other, and so does version 2 in a class without line numbers. */
    boolean isCleanup(CallStack stack) {
        return !isFirst && stack.isCleanup(isThird);
    }

    boolean hasUnfinishedCleanup(CallStack stack) {
        return stack.hasUnfinishedCleanup(isThird);
    }

    /** In version 1, tasks begin although a cancellation is stored, and a run completes although a cancellation has stopped a task. */
    boolean cancelsAllWork() {
        return !isFirst;
    }

    /** Version 1 ends a run although it has not seen all accepted signals. */
    boolean awaitsSignals() {
        return !isFirst;
    }

    /** Version 1 appends every attempt to the history. */
    boolean overwritesRetries() {
        return !isFirst;
    }

    /** Version 1 lets the order of the list decide among the tasks of {@code any} that have ended. */
    <T> T winner(T firstInList, T firstToEnd) {
        return isFirst ? firstInList : firstToEnd;
    }

    /** Version 1 still waits for the tasks that a loser of {@code any} has started. */
    void release(Branch loser) {
        if (isFirst) {
            loser.children.forEach(child -> child.setAwaited(child.isAwaited()));
        }
        loser.setAwaited(false);
    }

    /** Version 1 only counts the UUIDs of a run, and a rerun repeats them. */
    String nextUuidSalt(WorkflowGeneration run) {
        if (isFirst) {
            return "";
        }
        String source = run.start().getWorkflowInstance().getInstanceId();
        return journal.uuid(source.equals(run.instanceId()) ? "" : "/" + run.instanceId());
    }

    /** Version 1 stores a value as the mapper writes it, even if that loses something. */
    boolean readsNeutralForm() {
        return !isFirst;
    }

    /** Version 1 stores every value. One that is stored already is not refused in a replay. */
    boolean mayRefuseValues() {
        return !isFirst && !journal.isDecided();
    }

    /** A replay must go on as the first run did. */
    boolean mayRefuseResults() {
        return !isFirst && !journal.isReplaying();
    }

    /** The run stalls, so that a deployment can cure it. */
    Abort.Signal refusedResult(CodecException cause) {
        return abort.misuse("has a result that cannot be written as JSON: " + cause.getMessage());
    }

    /** Version 1 reads with the application's mapper as it is: times in UTC, sets in hash order, and an inherited {@code List<T>} as maps. */
    <T> @Nullable T read(byte[] json, Type type, Values values) {
        if (!isFirst) {
            return values.decode(json, type);
        }
        try {
            return values.plain().decode(json, type instanceof InheritedType inherited ? inherited.declared() : type);
        } catch (CodecException unreadable) {
            // Version 1 cannot have gone on with this value, so its runs may read it, too.
            return values.decode(json, type);
        }
    }
}
