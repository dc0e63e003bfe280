package dev.inlay.spring.internal.job;

import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobRun;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** The meters of one job method. They exist from the start, so that the first failure is an increase. Thread-safe. */
final class JobMeters {

    private final String method;
    private final MethodStatuses statuses;
    private final Timer duration;
    private final Timer lateness;
    private final Counter failures;

    /** In seconds since the epoch. It is remembered, because the history may be shorter than the period of a job. */
    private final AtomicLong lastSuccess = new AtomicLong();

    private JobMeters(String method, MethodStatuses statuses, MeterRegistry meters) {
        Tags tags = Tags.of("method", method);
        this.method = method;
        this.statuses = statuses;
        this.duration = Timer.builder("inlay.jobs.duration")
                .description("The duration of the attempts of a job method")
                .tags(tags)
                .register(meters);
        this.lateness = Timer.builder("inlay.jobs.lateness")
                .description("The time from the due time to the first attempt")
                .tags(tags)
                .register(meters);
        this.failures = Counter.builder("inlay.jobs.failures")
                .description("The attempts that have failed")
                .tags(tags)
                .register(meters);
        Gauge.builder("inlay.jobs.backlog", this::backlog)
                .description("The due jobs that wait for their turn, on all instances")
                .tags(tags)
                .register(meters);
        Gauge.builder("inlay.jobs.failed", this::failed)
                .description("The failed triggers that are kept, on all instances")
                .tags(tags)
                .register(meters);
        Gauge.builder("inlay.jobs.last.success", this::lastSuccess)
                .description("When the latest successful run has ended, on any instance")
                .baseUnit("seconds")
                .tags(tags)
                .register(meters);
    }

    static void bind(JobRegistry registry, MethodStatuses statuses, MeterRegistry meters) {
        Map<String, JobMeters> byMethod = new HashMap<>();
        registry.methodNames().forEach(method -> byMethod.put(method, new JobMeters(method, statuses, meters)));
        registry.onRun(run -> {
            JobMeters ofMethod = byMethod.get(run.method());
            if (ofMethod != null) {
                ofMethod.record(run);
            }
        });
    }

    private void record(JobRun run) {
        duration.record(run.duration());
        if (run.attempt() == 1) {
            // A timer ignores the negative value of a job that was run before its time.
            lateness.record(Duration.between(run.due(), run.started()));
        }
        if (run.state() == JobRun.State.FAILED) {
            failures.increment();
        } else if (run.state() == JobRun.State.SUCCEEDED) {
            lastSuccess.accumulateAndGet(run.started().plus(run.duration()).getEpochSecond(), Math::max);
        }
    }

    private double backlog() {
        JobMethodStatus status = statuses.get(method);
        return status == null ? Double.NaN : (double) status.backlog();
    }

    private double failed() {
        Long count = statuses.failed(method);
        return count == null ? Double.NaN : (double) count;
    }

    private double lastSuccess() {
        JobMethodStatus status = statuses.get(method);
        Instant stored = status == null ? null : status.lastSuccess();
        long latest = lastSuccess.accumulateAndGet(stored == null ? 0 : stored.getEpochSecond(), Math::max);
        return latest == 0 ? Double.NaN : (double) latest;
    }
}
