package dev.inlay.internal.job.store;

import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.schedule.TriggerLog;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Warns of the methods that have many failed triggers, once an hour for each. Thread-safe. */
public final class FailureGrowth {

    public static final int THRESHOLD = 1000;

    private static final Duration INTERVAL = Duration.ofHours(1);

    private final Map<String, Instant> warned = new ConcurrentHashMap<>();

    /** Whether a queue is worth counting. */
    public boolean isDue(String queue, Instant now) {
        Instant last = warned.get(queue);
        return last == null || Duration.between(last, now).abs().compareTo(INTERVAL) >= 0;
    }

    public void counted(String queue, long count, Instant now) {
        if (count >= THRESHOLD && isDue(queue, now)) {
            warned.put(queue, now);
            TriggerLog.manyFailed(
                    QueueNames.methodOfFailed(queue),
                    QueueTarget.parse(JobKeys.targetOfFailed(QueueNames.prefixOfFailed(queue)))
                            .owner(),
                    count);
        }
    }
}
