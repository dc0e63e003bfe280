package dev.inlay.internal.schedule;

import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** What an operator must know about triggers, in the same words in the runtime and in the control plane. Thread-safe. */
public final class TriggerLog {

    private static final Logger LOG = LoggerFactory.getLogger(TriggerLog.class);
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

    /** As for the turns of actors, which reminders are. */
    private static final Duration STUCK_AFTER = Duration.ofSeconds(30);

    private final RateLimit warnings;

    public TriggerLog(TimeSource time) {
        this.warnings = new RateLimit(WARNING_INTERVAL, time);
    }

    /** The subject of a message. */
    public static String nameOf(JobKey key) {
        return key.target() instanceof JobTarget.Actor actor
                ? "Reminder '" + key.name() + "' of actor '" + actor.type() + "||" + actor.id() + "'"
                : "Job '" + key.name() + "'";
    }

    /** Warns once if the delivery of a job takes long. The timer is no work or pause that virtual time would wait for. */
    public static <T> Mono<T> warnIfStuck(JobKey key, Mono<T> delivery, TimeSource time) {
        Runnable warning = () -> LOG.warn(
                "{} is stuck: it has run for {} s, and is not triggered again before it ends"
                        + " (cure: look for what its handler waits for)",
                nameOf(key),
                STUCK_AFTER.toSeconds());
        return Mono.using(
                () -> time.detachedScheduler().schedule(warning, STUCK_AFTER.toNanos(), TimeUnit.NANOSECONDS),
                timer -> delivery,
                Disposable::dispose);
    }

    /** Warns once a minute, because an outage or a deployment concerns many triggers. */
    public void undelivered(JobKey key, TriggerOutcome outcome) {
        if (outcome.kind() == TriggerOutcome.Kind.RETURNED
                || outcome.equals(TriggerOutcome.DECLARED_ELSEWHERE)
                || !warnings.tryAcquire()) {
            LOG.debug("{} waits: {}", nameOf(key), outcome.reason());
        } else if (DeclineTimeout.waitsForCode(outcome)) {
            LOG.warn("{} uses up no attempts while {}", nameOf(key), outcome.reason());
        } else if (outcome.kind() == TriggerOutcome.Kind.DECLINED) {
            LOG.warn(
                    "{} waits for an instance that has its handler, for up to {} minutes: {}",
                    nameOf(key),
                    DeclineTimeout.MAX_WAIT.toMinutes(),
                    outcome.reason());
        } else {
            LOG.warn(
                    "{} waits for the application, as do other due triggers. They use up no attempts: {}",
                    nameOf(key),
                    outcome.reason());
        }
    }

    /** @param job see {@link #nameOf} */
    public static void usedUp(String job, TriggerOutcome outcome, boolean isKept) {
        usedUp(
                job,
                outcome,
                isKept
                        ? "The trigger is kept, and can be retried in the dashboard or with inlay jobs"
                        : "This attempt adds no failed trigger, because the job was deleted, replaced or taken over meanwhile");
    }

    /** For an instance that does not learn what its scheduler does with the result. */
    public static void usedUp(String job, TriggerOutcome outcome) {
        usedUp(
                job,
                outcome,
                "Unless the job was deleted or scheduled anew meanwhile, the scheduler keeps the trigger for a retry in the dashboard or with inlay jobs");
    }

    private static void usedUp(String job, TriggerOutcome outcome, String consequence) {
        LOG.error(
                "{} has failed in its last attempt. {} (see docs/jobs.md#failed-triggers). The reason: {}",
                job,
                consequence,
                outcome.reason().isEmpty() ? "the application has reported no reason" : outcome.reason());
    }

    /** @param job see {@link #nameOf} */
    public static void suspended(String job, String fault) {
        LOG.error(
                "{} is not triggered again, because its next due time cannot be computed: {} (cure: replace or delete it)",
                job,
                fault);
    }

    public static void discarded(int count) {
        if (count > 0) {
            LOG.warn(
                    "Failed triggers were discarded, because they were too old or too many for their method (see docs/jobs.md#failed-triggers): {}",
                    count);
        }
    }

    public static void manyFailed(String method, String appId, long count) {
        LOG.warn(
                "The job method '{}' of {} has {} failed triggers in the store (cure: retry or discard them in the dashboard or with"
                        + " inlay jobs, or set inlay.jobs.failed-retention)",
                method,
                appId,
                count);
    }
}
