package dev.inlay.internal.workflow.core;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.StringValue;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import org.jspecify.annotations.Nullable;

/**
 * A signal or an update with the start of the run that gets it if none is open. The start travels inside of the event, so the two take one
 * row of an outbox and one call.
 *
 * @param call as the history stores it
 * @param start null if the call has none
 */
public record WithStart(HistoryEvent call, @Nullable HistoryEvent start) {

    /** The event that has both. */
    public static HistoryEvent pack(HistoryEvent call, HistoryEvent start) {
        HistoryEvent.Builder both = call.toBuilder();
        both.getEventRaisedBuilder().getInlayCallBuilder().setStart(start.toByteString());
        return both.build();
    }

    /** The same for a start that is also sent on its own, before the call. Its run may have ended when the call arrives. */
    public static HistoryEvent packCopy(HistoryEvent call, HistoryEvent start, String newExecutionId) {
        HistoryEvent.Builder copy = start.toBuilder();
        copy.getExecutionStartedBuilder().getWorkflowInstanceBuilder().setExecutionId(StringValue.of(newExecutionId));
        HistoryEvent.Builder marked = call.toBuilder();
        marked.getEventRaisedBuilder().getInlayCallBuilder().setPrecedingStart(RaisedEvents.fingerprint(start));
        return pack(marked.build(), copy.build());
    }

    public static boolean isPacked(HistoryEvent event) {
        return !event.getEventRaised().getInlayCall().getStart().isEmpty();
    }

    /** @throws WorkflowException if the event has something else in the place of a start */
    public static WithStart unpack(HistoryEvent event) {
        if (!isPacked(event)) {
            return new WithStart(event, null);
        }
        HistoryEvent.Builder call = event.toBuilder();
        call.getEventRaisedBuilder().getInlayCallBuilder().clearStart();
        try {
            HistoryEvent start =
                    HistoryEvent.parseFrom(event.getEventRaised().getInlayCall().getStart());
            if (!start.hasExecutionStarted()) {
                throw Refusal.INVALID.exception("the start of a workflow is missing: ", null);
            }
            return new WithStart(call.build(), start);
        } catch (InvalidProtocolBufferException e) {
            throw Refusal.INVALID.exception("the start of a workflow cannot be read: ", e);
        }
    }
}
