package dev.inlay.internal.workflow.activation;

import dev.inlay.internal.workflow.core.Arrival;
import dev.inlay.internal.workflow.core.StopRules;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.protocol.internal.workflow.AttemptIds;
import dev.inlay.protocol.internal.workflow.BackendWorkflowState;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.PurgingParent;
import dev.inlay.protocol.internal.workflow.StopReason;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a caller or a reminder asks of a workflow. The sender repeats it until it is acknowledged, or refused for good. */
public sealed interface Request {

    /** @param start begins a run for the event if none is open */
    record Event(Arrival arrival, @Nullable HistoryEvent start) implements Request {
        public Event(Arrival arrival) {
            this(arrival, null);
        }
    }

    /** @param executionId of the run that has failed */
    record Retry(String executionId) implements Request {}

    /**
     * A reminder without an event has fired. The acknowledgement deletes it.
     *
     * @param hasBacklog whether thousands of workflows wait for their activities in this instance
     */
    record Wake(String reminder, boolean hasBacklog) implements Request {

        /** For a stalled workflow that new code has found in the index. daprd also runs the inbox for this name. */
        public static final String DEPLOYMENT = "new-event-deployment";
    }

    /**
     * @param force also if the workflow has not ended
     * @param isWithParent whether the parent is purged too, and so needs no result
     * @param parent whose child the workflow must be; the default instance for any workflow
     */
    record Purge(boolean force, boolean isWithParent, boolean isByRetention, PurgingParent parent) implements Request {}

    /** Is acknowledged if the workflow has the result of this task, and refused otherwise. */
    record Inquiry(HistoryEvent task, long generation) implements Request {}

    /** Is acknowledged when the state is recent enough to say which of the attempts must stop. */
    record StopCheck(AttemptIds attempts) implements Request {
        public List<StopReason> reasonsIn(StoredInstance instance) {
            return attempts.getAttemptsList().stream()
                    .map(each -> StopRules.reasonFor(each, instance))
                    .toList();
        }
    }

    record Fork(BackendWorkflowState state) implements Request {}
}
