package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.AttemptId;
import dev.inlay.protocol.internal.workflow.StopReason;

/** Reads from a history whether an attempt of an activity has lost its right to run. */
public final class StopRules {

    private StopRules() {}

    /** False if every open attempt of the current run is wanted. */
    public static boolean mayStop(StoredInstance instance) {
        return !instance.exists()
                || instance.hasEnded()
                || !instance.history().stops().isEmpty();
    }

    /** Whether a commit that the instance does not have yet can stop an attempt. */
    public static boolean mayStop(StoredInstance before, Commit commit) {
        return commit.generation() != before.generation()
                || Events.any(
                        commit.appended(),
                        event -> event.hasExecutionCompleted()
                                || event.getWorkflowStarted().getInlayNotes().getStoppedTasksCount() > 0);
    }

    /** With Dapr's reminders, an attempt can begin before its task or its run is stored. */
    public static StopReason reasonFor(AttemptId attempt, StoredInstance instance) {
        WorkflowGeneration run = instance.run();
        History history = instance.history();
        int id = attempt.getTaskId();
        if (run != null && attempt.getGeneration() > run.generation()) {
            return StopReason.STOP_REASON_NONE;
        } else if (run == null
                || (attempt.getGeneration() != 0 && attempt.getGeneration() < run.generation())
                || !Events.agree(attempt.getExecutionId(), run.executionId())) {
            return StopReason.STOP_REASON_UNWANTED;
        } else if (history.termination() != null) {
            return StopReason.STOP_REASON_WORKFLOW_CANCELLED;
        }
        boolean isOver = instance.hasEnded() || (id < history.nextId() && history.openTask(id) == null);
        return history.stops().getOrDefault(id, isOver ? StopReason.STOP_REASON_UNWANTED : StopReason.STOP_REASON_NONE);
    }
}
