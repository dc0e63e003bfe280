package dev.inlay.internal.workflow.activation;

import dev.inlay.internal.workflow.core.Commit;
import dev.inlay.internal.workflow.core.SideEffect;
import dev.inlay.internal.workflow.core.Step;
import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;
import dev.inlay.internal.workflow.core.WorkflowTask;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Everything that an {@link Activation} can ask for. The commands of one input are started in order, before the next input. */
public sealed interface Command {

    /** Reads the workflow, and fences earlier activations. Answered by {@code Loaded} or {@code Failed}. */
    record Load() implements Command {}

    /** Answered by {@code STORE_SUCCEEDED} only if no other activation has written since this one, and otherwise by {@code Failed}. */
    sealed interface OfStore extends Command {}

    /** @param isCopy whether the events have happened before, and so are left out of metrics and spans */
    record Write(Commit commit, boolean isCopy) implements OfStore {}

    /** @param lostTimer gets a new reminder before the read */
    record Verify(@Nullable SideEffect lostTimer) implements OfStore {}

    /** @param stopsCreation whether a late first write of another activation must fail, too */
    record Fence(boolean stopsCreation) implements OfStore {}

    /** @param reminder the recovery reminder, which is deleted last */
    record Purge(boolean isByRetention, @Nullable String reminder) implements OfStore {}

    /** Answered by {@code REMINDER_CREATED} or {@code Failed}. */
    record CreateReminder(String name, Instant due) implements Command {}

    /** Not answered: if it fails, the reminder fires once without an effect. */
    record DeleteReminder(String name) implements Command {}

    /** Answered by {@code CrashCounted}, or by {@code StepFailed} during a quarantine. */
    record CountCrash(Step step, WorkflowTask workflowTask) implements Command {}

    /** Answered by {@code CodeReplied} or {@code StepFailed}. */
    record RunCode(Step step, WorkflowTask workflowTask) implements Command {}

    /** Performs side effects before their commit. Answered by {@code Dispatched}. */
    record Dispatch(Step step, List<SideEffect> sideEffects) implements Command {}

    /**
     * Retries a side effect until it is performed or withdrawn. Answered by {@code SideEffectEnded}.
     *
     * @param isRecovered whether an earlier activation may have performed it
     * @param after the id of the one that must end first, or 0
     */
    record Perform(long id, SideEffect sideEffect, boolean isRecovered, long after) implements Command {}

    /** No attempt of the side effect begins after the grace period. */
    record Withdraw(long id, Duration grace) implements Command {}

    /** @param refusal null for an acknowledgement */
    record Reply(long message, @Nullable Throwable refusal) implements Command {}

    record MeasureStep(Step step) implements Command {}

    record ReportStuck(StuckException cause) implements Command {}

    /** @param reason null for any */
    record ClearStuck(@Nullable StuckReason reason) implements Command {}

    /** The commands without data. */
    enum Action implements Command {
        /** Answered by {@code INDEX_UPDATED} when the row has caught up, as are the next two. */
        INSERT_INDEX_ROW,
        UPDATE_INDEX_ROW,
        REPAIR_INDEX_ROW,
        /** Answered by {@code FLUSH_TIMER_FIRED}. */
        START_FLUSH_TIMER,
        CANCEL_FLUSH_TIMER,
        CANCEL_STEP,
        PUBLISH_STATUS,
        STOP_UNWANTED_ATTEMPTS,
        /** Answered by {@code DEACTIVATED}, or by {@code CALLS_ENDED} if a call has begun that may bring more work. */
        CLOSE_IF_UNUSED,
        CLOSE
    }
}
