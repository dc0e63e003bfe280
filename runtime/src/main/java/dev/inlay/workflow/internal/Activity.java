package dev.inlay.workflow.internal;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.workflow.internal.core.Run;
import org.jspecify.annotations.Nullable;

/**
 * One call of an activity.
 *
 * @param executionId of the workflow's run; empty if it is not known
 * @param task the event that has scheduled it
 * @param stop null if its workflow cannot stop it
 */
public record Activity(
        String instanceId,
        long generation,
        String executionId,
        HistoryEvent task,
        @Nullable StopSignal stop) {

    public Activity(String instanceId, long generation, String executionId, HistoryEvent task) {
        this(instanceId, generation, executionId, task, null);
    }

    Activity with(StopSignal signal) {
        return new Activity(instanceId, generation, executionId, task, signal);
    }

    static Activity of(Run run, HistoryEvent task) {
        return new Activity(run.instanceId(), run.generation(), run.executionId(), task);
    }

    /** That of the workflow. */
    public String appId() {
        return task.getRouter().getSourceAppID();
    }
}
