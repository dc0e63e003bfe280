package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.HistoryEvent;

/**
 * An event on its way to a workflow, with what its sender knows about the run that it is meant for. Dapr's instances say nothing.
 *
 * @param generation 0 if it is not known
 * @param executionId of that run; for a termination, of its parent. Empty if it is not known
 */
public record Arrival(HistoryEvent event, long generation, String executionId) {

    public static Arrival of(HistoryEvent event) {
        return new Arrival(event, 0, "");
    }
}
