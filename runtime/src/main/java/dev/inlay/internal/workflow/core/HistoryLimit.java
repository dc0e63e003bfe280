package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.HistoryEvent;
import java.util.ArrayList;
import java.util.List;

/**
 * How much the history of a run may grow.
 *
 * @param isEmbedded whether a workflow class runs it, so that the history need not fit into a message
 */
record HistoryLimit(long maxBytes, boolean isEmbedded) {

    /** The rest is for the message around the events. */
    private static final double MAX_SHARE_OF_EVENTS = 0.95;

    /** A longer history takes noticeable time to load and replay. */
    private static final int MANY_EVENTS = 10_000;

    /** The room for compensations and for the results of running activities, as a multiple of the limit. */
    private static final int ROOM_AFTER_CANCELLATION = 4;

    double ofMessage() {
        return maxBytes * MAX_SHARE_OF_EVENTS;
    }

    /** @param pending are in memory anyway */
    double of(History past, List<HistoryEvent> pending) {
        if (isEmbedded && past.bytesAtCancellation() > 0) {
            return past.bytesAtCancellation() + ROOM_AFTER_CANCELLATION * ofMessage();
        }
        return isEmbedded && Events.any(pending, past::isCancelledBy) ? Double.MAX_VALUE : ofMessage();
    }

    boolean isLong(History past) {
        return isEmbedded && (past.bytes() > maxBytes / 2 || past.events().size() > MANY_EVENTS);
    }

    /** Stack traces are most of a failure, and the code does not see them. They are kept only in the first quarter of the history. */
    List<HistoryEvent> withFewStackTraces(History past, List<HistoryEvent> pending) {
        List<HistoryEvent> events = new ArrayList<>(pending);
        long bytes = past.bytes();
        for (int i = 0; isEmbedded && i < events.size(); i++) {
            bytes += Events.size(events.get(i));
            if (bytes > maxBytes / 4 && events.get(i).hasTaskFailed()) {
                HistoryEvent.Builder failed = events.get(i).toBuilder();
                failed.getTaskFailedBuilder().getFailureDetailsBuilder().clearStackTrace();
                events.set(i, failed.build());
            }
        }
        return events;
    }
}
