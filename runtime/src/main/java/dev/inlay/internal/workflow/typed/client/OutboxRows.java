package dev.inlay.internal.workflow.typed.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.WithStart;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.PublishRequest;
import java.util.Map;
import java.util.Objects;

/** The form in which starts and raised events wait in an outbox. The key keeps those of one workflow in order. */
final class OutboxRows {

    /** Every outbox takes this much. */
    static final int MAX_BYTES = 512 << 10;

    /** In the metadata of a start whose sender does not mind if the id is in use. */
    private static final String UNLESS_EXISTS = "unlessExists";

    /**
     * Precedes a signal that has the only copy of its start. No message of protobuf begins with it, so a release that could drop the two
     * fails to read them, and leaves them in the outbox.
     */
    private static final ByteString NEEDS_START = ByteString.copyFrom(new byte[1]);

    private OutboxRows() {}

    static PublishRequest of(String id, HistoryEvent event, boolean toleratesExisting) {
        if (event.getSerializedSize() > MAX_BYTES) {
            throw Refusal.INVALID.exception(
                    "the arguments have " + event.getSerializedSize() + " bytes (expected: at most " + MAX_BYTES
                            + " in a transaction): ",
                    null);
        }
        return new PublishRequest(
                WorkflowOutbox.DESTINATION,
                "workflows",
                WithStart.isPacked(event) && !followsStart(event)
                        ? NEEDS_START.concat(event.toByteString()).toByteArray()
                        : event.toByteArray(),
                "application/x-protobuf",
                toleratesExisting
                        ? Map.of(BrokerMessage.KEY, id, UNLESS_EXISTS, "true")
                        : Map.of(BrokerMessage.KEY, id),
                MessageHeaders.empty());
    }

    /** Whether a signal has a copy of a start that has a row of its own. */
    static boolean followsStart(HistoryEvent event) {
        return event.getEventRaised().getInlayCall().getPrecedingStart() != 0;
    }

    static String idOf(PublishRequest row) {
        return Objects.requireNonNull(row.metadata().get(BrokerMessage.KEY));
    }

    static HistoryEvent eventOf(PublishRequest row) throws InvalidProtocolBufferException {
        ByteString data = ByteString.copyFrom(row.data());
        return HistoryEvent.parseFrom(data.startsWith(NEEDS_START) ? data.substring(NEEDS_START.size()) : data);
    }

    static boolean toleratesExisting(PublishRequest row) {
        return row.metadata().containsKey(UNLESS_EXISTS);
    }
}
