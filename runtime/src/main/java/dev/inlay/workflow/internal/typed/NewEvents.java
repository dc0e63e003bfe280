package dev.inlay.workflow.internal.typed;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import java.util.List;

/**
 * The events of a step that is not stored yet.
 *
 * @param unacknowledged see {@link dev.inlay.workflow.internal.core.WorkflowTask}
 */
record NewEvents(List<HistoryEvent> events, int unacknowledged, Corrections corrections) {

    static NewEvents none() {
        return new NewEvents(List.of(), 0, new Corrections());
    }
}
