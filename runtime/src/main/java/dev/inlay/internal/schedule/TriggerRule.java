package dev.inlay.internal.schedule;

import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.scheduler.FailurePolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** When a job is triggered: first, and after each outcome of a trigger. Pure. */
public final class TriggerRule {

    /** The due time of a job whose schedule cannot be computed. It stays until it is replaced or deleted. */
    public static final Instant NEVER = Instant.parse("9999-12-31T23:59:59Z");

    private static final Duration MIN_REDELIVERY = Duration.ofSeconds(1);
    private static final Duration MAX_REDELIVERY = Duration.ofSeconds(5);

    /** Longer, because the {@link Throttle} does not limit declined triggers: it would delay those that have a handler. */
    public static final Duration MAX_REDELIVERY_AFTER_DECLINE = Duration.ofSeconds(30);

    /** A longer interval could overflow the time of the retry. */
    private static final Duration MAX_RETRY_INTERVAL = Duration.ofDays(365_000);

    private final ZoneId zone;

    /**
     * What follows a trigger.
     *
     * @param next null if the job has ended
     * @param isUsedUp whether the trigger has failed in its last attempt
     * @param fault why the next due time cannot be computed, and is {@link #NEVER}; null if it can
     */
    public record Step(
            @Nullable NextAttempt next,
            boolean isUsedUp,
            @Nullable String fault) {}

    /** @param zone the time zone of schedules that do not name one */
    public TriggerRule(ZoneId zone) {
        this.zone = zone;
    }

    /**
     * The first trigger of a job that is registered now; null if the job expires before.
     *
     * @throws IllegalArgumentException if its schedule or another time is invalid
     */
    public @Nullable NextAttempt first(JobSpec job, Instant now) {
        Instant first = times(job, job.dueTime(), now).first();
        return first == null ? null : new NextAttempt(new Progress(now, first, 0, 0), first);
    }

    /**
     * What follows a trigger. Due times that passed before it began are left out. Never fails, whatever is stored: one job must not
     * stop the others.
     *
     * @param began when its delivery began
     * @param now when it ended
     */
    public Step after(JobSpec job, Progress progress, TriggerOutcome outcome, Instant began, Instant now) {
        if (outcome.kind() == TriggerOutcome.Kind.RETURNED) {
            // It keeps its place in the order.
            return new Step(new NextAttempt(progress, progress.due()), false, null);
        }
        if (!outcome.isAttempt()) {
            Duration late =
                    Duration.ofSeconds(now.getEpochSecond() - progress.due().getEpochSecond());
            Duration max =
                    outcome.kind() == TriggerOutcome.Kind.DECLINED ? MAX_REDELIVERY_AFTER_DECLINE : MAX_REDELIVERY;
            Duration delay = within(late.dividedBy(4), MIN_REDELIVERY, max);
            return new Step(new NextAttempt(progress, now.plus(delay)), false, null);
        }
        boolean hasFailed = outcome.kind() == TriggerOutcome.Kind.FAILED;
        Duration interval = hasFailed ? retryInterval(job, progress, outcome.retry()) : null;
        if (interval != null) {
            return new Step(new NextAttempt(progress.failed(), now.plus(interval)), false, null);
        }
        boolean isKept = hasFailed || outcome.kind() == TriggerOutcome.Kind.NOT_FOUND;
        try {
            Instant next = nextDue(job, progress, began, now);
            return new Step(next == null ? null : new NextAttempt(progress.done(next), next), isKept, null);
        } catch (RuntimeException e) {
            // Another release has accepted the job.
            return new Step(new NextAttempt(progress.done(NEVER), NEVER), isKept, ErrorMessages.of(e));
        }
    }

    /** Whether the failure policy allows no retry after the next attempt. */
    public static boolean isLastAttempt(JobSpec job, Progress progress) {
        return retryInterval(job, progress) == null;
    }

    private static @Nullable Duration retryInterval(
            JobSpec job, Progress progress, TriggerOutcome.@Nullable RetryDecision decision) {
        if (decision == null) {
            return retryInterval(job, progress);
        }
        Duration delay = decision.delay();
        return delay == null ? null : within(delay, Duration.ZERO, MAX_RETRY_INTERVAL);
    }

    private static @Nullable Duration retryInterval(JobSpec job, Progress progress) {
        FailurePolicy policy = Objects.requireNonNullElse(job.failurePolicy(), FailurePolicy.DEFAULT);
        if (!(policy instanceof FailurePolicy.Constant constant)) {
            return null;
        }
        // The number is unsigned in Dapr's protocols.
        Integer max = constant.maxRetries();
        return max == null || progress.failures() < Integer.toUnsignedLong(max)
                ? within(constant.interval(), Duration.ZERO, MAX_RETRY_INTERVAL)
                : null;
    }

    private static Duration within(Duration value, Duration min, Duration max) {
        if (value.compareTo(min) < 0) {
            return min;
        }
        return value.compareTo(max) > 0 ? max : value;
    }

    private @Nullable Instant nextDue(JobSpec job, Progress progress, Instant began, Instant ended) {
        if (job.schedule() == null || job.schedule().isEmpty()) {
            return null;
        }
        // The due time has been used. Only a TTL counts from it, so otherwise it need not be valid any more.
        String dueTime = job.ttl() == null || job.ttl().isEmpty() ? "0s" : job.dueTime();
        return times(job, dueTime, progress.created())
                .nextAfterRun(progress.due(), progress.triggered() + 1, began, ended);
    }

    private TriggerTimes times(JobSpec job, @Nullable String dueTime, Instant created) {
        return TriggerTimes.of(job.schedule(), dueTime, job.ttl(), job.repeats(), created, zone);
    }
}
