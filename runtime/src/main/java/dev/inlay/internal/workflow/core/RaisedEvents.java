package dev.inlay.internal.workflow.core;

import dev.inlay.internal.text.Sha256;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RecentEvents;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Recognizes a start, a raised event, a suspension or a resumption that its sender repeats, also when the workflow has continued as new or was replaced in the meantime. Senders give each event
 * a timestamp of its own. Not thread-safe.
 */
final class RaisedEvents {

    /** Much longer than a sender retries. */
    private static final Duration RETENTION = Duration.ofMinutes(5);

    private static final int MAX_RETAINED = 10_000;

    /** One batch of an outbox, which repeats it after an outage of any length. */
    private static final int MIN_RETAINED = 200;

    /** The second in which each has arrived, by its fingerprint, the oldest first. */
    private final Map<Long, Long> known = new LinkedHashMap<>();

    /** Of the last step. An event from an outbox can be much older. */
    private long stepSecond;

    RaisedEvents(RecentEvents earlier) {
        for (int i = 0; i < Math.min(earlier.getFingerprintsCount(), earlier.getTimesCount()); i++) {
            known.put(earlier.getFingerprints(i), earlier.getTimes(i));
        }
    }

    /** Ignores other events. */
    void add(HistoryEvent event) {
        if (event.hasWorkflowStarted()) {
            stepSecond = event.getTimestamp().getSeconds();
        }
        long precedingStart = event.getEventRaised().getInlayCall().getPrecedingStart();
        if (precedingStart != 0) {
            known.put(precedingStart, Math.max(stepSecond, event.getTimestamp().getSeconds()));
        }
        // The start of a later generation has no sender, and a tight loop would have very many.
        if (event.hasEventRaised()
                || event.hasExecutionSuspended()
                || event.hasExecutionResumed()
                || (event.hasExecutionStarted() && known.isEmpty())) {
            known.put(
                    fingerprint(event),
                    Math.max(stepSecond, event.getTimestamp().getSeconds()));
        }
    }

    boolean contains(long fingerprint) {
        return known.containsKey(fingerprint);
    }

    /** What the next generation must know, together with these events. */
    RecentEvents recent(List<HistoryEvent> more, Instant now) {
        RaisedEvents all = new RaisedEvents(RecentEvents.getDefaultInstance());
        all.known.putAll(known);
        all.stepSecond = now.getEpochSecond();
        more.forEach(all::add);
        long oldest = now.minus(RETENTION).getEpochSecond();
        RecentEvents.Builder recent = RecentEvents.newBuilder();
        int left = all.known.size();
        for (Map.Entry<Long, Long> entry : all.known.entrySet()) {
            if (left <= MIN_RETAINED || (left <= MAX_RETAINED && entry.getValue() >= oldest)) {
                recent.addFingerprints(entry.getKey()).addTimes(entry.getValue());
            }
            left--;
        }
        return recent.build();
    }

    /** With the input, because the clocks of two senders can show the same time. */
    static long fingerprint(HistoryEvent raised) {
        MessageDigest digest = Sha256.digest();
        digest.update(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(raised.getTimestamp().getSeconds())
                .putInt(raised.getTimestamp().getNanos())
                .array());
        digest.update(raised.getExecutionStarted().getWorkflowInstance().toByteArray());
        digest.update(raised.getEventRaised().getNameBytes().asReadOnlyByteBuffer());
        digest.update((byte) (raised.hasExecutionResumed() ? 1 : 0));
        digest.update(raised.getEventRaised().getInput().getValueBytes().asReadOnlyByteBuffer());
        digest.update(raised.getEventRaised().getInlayCall().getCallIdBytes().asReadOnlyByteBuffer());
        return ByteBuffer.wrap(digest.digest()).getLong();
    }
}
