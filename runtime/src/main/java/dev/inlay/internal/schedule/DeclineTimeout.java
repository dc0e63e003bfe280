package dev.inlay.internal.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits how long a declined trigger waits for an instance with its handler. After that, each decline counts as a failed attempt.
 *
 * <p>The wait begins with the first decline, not with the due time: after an outage, an overdue trigger must still get past an
 * instance of the old version. That time is only in memory, so a restart begins the wait again. Not thread-safe.
 */
public final class DeclineTimeout {

    public static final Duration MAX_WAIT = Duration.ofHours(1);

    /** Marks a decline that never becomes a failure. It is in the reason, because the protocols carry nothing else. */
    static final String WAITS_FOR_CODE = "it waits for code that can read it: ";

    /** The wait of further triggers begins with their due time. */
    static final int MAX_TRACKED = 10_000;

    /** Nothing reports that a job was deleted, or that another replica has delivered its trigger. */
    private static final Duration FORGET_AFTER = MAX_WAIT.multipliedBy(2);

    private final Map<DueTime, Instant> firstDeclines = new LinkedHashMap<>();

    /** Has only the hash of the job's key, which can be long. */
    private record DueTime(int job, Instant created, Instant due) {}

    /**
     * Returns the outcome, or a failure if it is a decline after the timeout.
     *
     * @param job identifies the job
     */
    public TriggerOutcome apply(Object job, Progress progress, TriggerOutcome outcome, Instant now) {
        if (outcome.kind() != TriggerOutcome.Kind.DECLINED || waitsForCode(outcome)) {
            return outcome;
        }
        forgetBefore(now.minus(FORGET_AFTER));
        DueTime dueTime = new DueTime(job.hashCode(), progress.created(), progress.due());
        if (firstDeclines.size() < MAX_TRACKED) {
            firstDeclines.putIfAbsent(dueTime, now);
        }
        Instant since = firstDeclines.getOrDefault(dueTime, progress.due());
        return since.isAfter(now.minus(MAX_WAIT)) ? outcome : TriggerOutcome.failed(outcome.reason());
    }

    static boolean waitsForCode(TriggerOutcome outcome) {
        return outcome.kind() == TriggerOutcome.Kind.DECLINED
                && outcome.reason().contains(WAITS_FOR_CODE);
    }

    private void forgetBefore(Instant limit) {
        Iterator<Instant> oldestFirst = firstDeclines.values().iterator();
        while (oldestFirst.hasNext() && oldestFirst.next().isBefore(limit)) {
            oldestFirst.remove();
        }
    }
}
