package dev.inlay.internal.job.run;

import dev.inlay.internal.call.CrashLoopException;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.delivery.Jitter;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.internal.time.FatalErrorException;
import dev.inlay.scheduler.FailurePolicy;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings in the annotation of a job method. They are not stored, so a deployment changes them also for the jobs that wait.
 *
 * @param attempts 0 leaves the retries to the failure policy of each job
 * @param concurrency 0 for no limit
 * @param startInterval the inverse of the rate; null for no limit
 * @param concurrencyPerKey 0 if tasks need no concurrency key
 */
public record JobPolicy(
        int attempts,
        Backoff backoff,
        List<Class<? extends Throwable>> noRetryFor,
        @Nullable Duration timeout,
        int concurrency,
        @Nullable Duration startInterval,
        int priority,
        int concurrencyPerKey) {

    public static final int DEFAULT_ATTEMPTS = 20;
    public static final Backoff DEFAULT_BACKOFF = new Backoff(Duration.ofSeconds(10), Duration.ofHours(1), 2);

    private static final double JITTER = 0.2;

    public JobPolicy(
            int attempts,
            Backoff backoff,
            List<Class<? extends Throwable>> noRetryFor,
            @Nullable Duration timeout,
            int concurrency,
            @Nullable Duration startInterval,
            int priority) {
        this(attempts, backoff, noRetryFor, timeout, concurrency, startInterval, priority, 0);
    }

    /** Null if the failure policy of the job decides. */
    TriggerOutcome.@Nullable RetryDecision after(int attempt, Throwable failure) {
        Throwable thrown = FatalErrorException.unwrap(failure);
        if (thrown instanceof CrashLoopException || noRetryFor.stream().anyMatch(type -> type.isInstance(thrown))) {
            return new TriggerOutcome.RetryDecision(null);
        }
        return attempts == 0
                ? null
                : new TriggerOutcome.RetryDecision(
                        attempt < attempts ? Jitter.shorten(backoff.after(attempt), JITTER) : null);
    }

    /** The nearest failure policy, for a scheduler that does not let the method decide. */
    public FailurePolicy fallback() {
        return attempts == 0
                ? FailurePolicy.DEFAULT
                : new FailurePolicy.Constant(backoff.after(attempts / 4), attempts - 1);
    }

    /** Whether a setting has no effect with Dapr's scheduler. */
    boolean needsOwnScheduler() {
        return attempts > 1 || !noRetryFor.isEmpty() || concurrency > 0 || startInterval != null;
    }
}
