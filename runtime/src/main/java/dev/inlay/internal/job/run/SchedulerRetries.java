package dev.inlay.internal.job.run;

import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import reactor.util.retry.Retry;

/** The retries of the calls that an instance makes in the background. */
final class SchedulerRetries {

    private SchedulerRetries() {}

    static Retry whileUnavailable(long retries, TimeSource time) {
        return Retry.backoff(retries, Duration.ofSeconds(1))
                .maxBackoff(Duration.ofSeconds(30))
                .filter(error -> error instanceof JobSchedulerException failure
                        && failure.reason() == JobSchedulerException.Reason.UNAVAILABLE)
                .onRetryExhaustedThrow((spec, last) -> last.failure())
                .scheduler(time.uncontrolled().scheduler());
    }
}
