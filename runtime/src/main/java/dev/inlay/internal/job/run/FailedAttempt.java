package dev.inlay.internal.job.run;

import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.Follower;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.OutcomeException;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Decides what follows a failed attempt of a method: a retry, or the call of {@code onFailure} and a failed trigger. A duplicate takes the
 * retries of the task that it follows, so the attempt is the last one unless that duplicate does the same work.
 *
 * @param arguments as the method has got them
 */
@SuppressWarnings("ArrayRecordComponent") // It is never compared.
record FailedAttempt(ActiveRun run, byte[] arguments, Throwable failure, JobPolicy policy) {

    /** Without an answer, the scheduler looks for a follower when it records the result. */
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);

    /** Whether an error uses up an attempt. */
    static boolean counts(Throwable error) {
        return !(error instanceof OutcomeException || error instanceof UndeliveredException);
    }

    /** Always fails, with what the scheduler is to record. */
    Mono<Void> conclude(JobRegistry registry, TimeSource time) {
        TriggerOutcome.RetryDecision planned = policy.after(run.attempt(), failure);
        return follower(registry, time).flatMap(follower -> {
            boolean isDisplaced = follower.displaces(isLast(planned));
            TriggerOutcome.RetryDecision retry = isDisplaced ? new TriggerOutcome.RetryDecision(null) : planned;
            FailureMethod afterLast = isLast(retry) ? registry.failureMethodOf(run.method()) : null;
            Mono<Void> call =
                    afterLast == null ? Mono.empty() : afterLast.enqueue(registry, run, arguments, failure, time);
            // No attempt of a displaced task is repeated, so its failed trigger must not depend on the call.
            return (isDisplaced ? call.onErrorComplete() : call)
                    .then(Mono.error(() -> new OutcomeException(outcome(retry, follower, isDisplaced))));
        });
    }

    private static boolean isLast(TriggerOutcome.@Nullable RetryDecision retry) {
        return retry != null && retry.delay() == null;
    }

    /** No follower can begin before the scheduler has the result of this run. */
    private Mono<Follower> follower(JobRegistry registry, TimeSource time) {
        String trigger = run.triggerId();
        return trigger == null || !run.canBeFollowed()
                ? Mono.just(Follower.NONE)
                : registry.control(
                                ControlCall.FOLLOWER,
                                Follower.Query.of(
                                        run.name(), trigger, run.job().stored().value()))
                        .timeout(LOOKUP_TIMEOUT, time.uncontrolled().scheduler())
                        .onErrorReturn(Follower.NONE);
    }

    private TriggerOutcome outcome(
            TriggerOutcome.@Nullable RetryDecision retry, Follower follower, boolean isDisplaced) {
        JobData data = run.job().stored();
        boolean mayBeDisplaced = follower == Follower.NONE && run.canBeFollowed();
        TriggerOutcome.FailedTask task =
                isDisplaced || mayBeDisplaced ? new TriggerOutcome.FailedTask(data, isDisplaced) : null;
        boolean mayBeLast = retry == null || isLast(retry) || task != null;
        return new TriggerOutcome(
                TriggerOutcome.Kind.FAILED,
                FailureText.summary(failure),
                retry,
                mayBeLast ? run.traceOf(failure) : "",
                task);
    }
}
