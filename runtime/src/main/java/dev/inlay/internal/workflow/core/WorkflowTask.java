package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import java.util.List;

/**
 * What the code of a workflow runs on: it replays the past events, and then acts on the new ones.
 *
 * @param past a view, which changes with the next commit
 * @param unacknowledged how many events at the end of {@code added} are not stored, so that their senders can still be refused
 */
public record WorkflowTask(
        WorkflowGeneration run, List<HistoryEvent> past, List<HistoryEvent> added, int unacknowledged) {

    /** A workflow task that later commits do not change. */
    public WorkflowTask copy() {
        return new WorkflowTask(run, List.copyOf(past), added, unacknowledged);
    }
}
