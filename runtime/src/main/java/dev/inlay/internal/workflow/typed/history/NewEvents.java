package dev.inlay.internal.workflow.typed.history;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The events of a step that is not stored yet.
 *
 * @param unacknowledged see {@link dev.inlay.internal.workflow.core.WorkflowTask}
 */
public record NewEvents(List<HistoryEvent> events, int unacknowledged, Corrections corrections) {

    public static NewEvents none() {
        return new NewEvents(List.of(), 0, new Corrections());
    }

    /** Null if there is none. */
    public @Nullable HistoryEvent refusedSignal() {
        List<HistoryEvent> refused = corrections.refused();
        return refused.isEmpty() ? null : refused.get(refused.size() - 1);
    }

    /** Without a refused signal and the events behind it, which the engine offers again. */
    public NewEvents taken() {
        HistoryEvent refused = refusedSignal();
        int count = refused == null ? events.size() : events.lastIndexOf(refused);
        return refused == null
                ? this
                : new NewEvents(events.subList(0, count), unacknowledged - (events.size() - count), corrections);
    }

    /** Whether this is a call whose sender still waits for the answer. */
    public boolean canRefuse(HistoryEvent raised) {
        return raised.getEventRaised().hasInlayCall() && events.lastIndexOf(raised) >= events.size() - unacknowledged;
    }
}
