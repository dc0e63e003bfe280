package dev.inlay.job.internal.delivery;

import dev.inlay.app.JobMessages;
import dev.inlay.app.internal.FailurePolicyMessages;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.job.internal.store.JobStore;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.internal.trigger.JobTimes;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.protocol.internal.scheduler.ScheduleJobRequest;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.scheduler.JobKey;
import dev.inlay.scheduler.JobTarget;
import dev.inlay.scheduler.TriggerTimes;
import dev.inlay.time.TimeSource;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.ThreadLocalRandom;
import reactor.core.publisher.Mono;

/** Checks new jobs, computes their first triggers, and stores them. Thread-safe and non-blocking. */
public record JobCreation(JobStore store, TriggerLoop triggers, JobTimes times, TimeSource time) {

    /** Of a job without its data. Thousands of them are claimed at a time. */
    public static final int MAX_DEFINITION = 8 << 10;

    /**
     * The replica must have joined.
     *
     * @return false if there is a job that must not be replaced; fails with {@link IllegalArgumentException} if the job is invalid
     */
    public Mono<Boolean> create(ScheduleJobRequest request) {
        return Mono.defer(() -> {
            String key = JobKeys.key(request.getName(), request.getMetadata());
            Job job = jobOf(request);
            TriggerTimes.checkLimits(JobMessages.read(
                    new JobKey(JobTarget.APPLICATION, key), definition(job).build()));
            // The database stores microseconds; the times of a job must be the same after a restart.
            Instant now = time.now().truncatedTo(ChronoUnit.MICROS);
            NextAttempt first = times.first(job, now);
            if (first == null) {
                return request.getOverwrite() ? store.delete(key).thenReturn(true) : Mono.just(true);
            }
            NamedJob definition = NamedJob.newBuilder()
                    .setName(request.getName())
                    .setMetadata(request.getMetadata())
                    .setJob(definition(job))
                    .build();
            if (definition.getSerializedSize() > MAX_DEFINITION) {
                throw new IllegalArgumentException("the job has " + definition.getSerializedSize()
                        + " bytes apart from its data (expected: at most " + MAX_DEFINITION + ")");
            }
            Trigger trigger = new Trigger(
                    key,
                    ThreadLocalRandom.current().nextLong(),
                    JobKeys.target(request.getMetadata()),
                    first.progress(),
                    definition,
                    job.getData().getSerializedSize());
            return triggers.create(trigger, job.hasData() ? job.getData() : null, request.getOverwrite());
        });
    }

    /** A reminder with a period of zero is triggered once. Dapr's sidecar and those of earlier releases do not say so. */
    private static Job jobOf(ScheduleJobRequest request) {
        Job job = request.getJob();
        boolean isOnce = request.getMetadata().getTarget().hasActor()
                && !job.hasRepeats()
                && job.getSchedule().equals("@every 0s");
        return isOnce ? job.toBuilder().setRepeats(1).build() : job;
    }

    /** Without the data, which are stored apart, and with the failure policy that is applied. */
    private static Job.Builder definition(Job job) {
        Job.Builder definition = job.toBuilder().clearData();
        return job.hasFailurePolicy()
                ? definition
                : definition.setFailurePolicy(FailurePolicyMessages.policy(FailurePolicy.DEFAULT));
    }
}
