package dev.inlay.internal.job.trigger;

import dev.inlay.internal.app.FailurePolicyMessages;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.JobTimes;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobNames;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.schedule.TriggerTimes;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.protocol.internal.scheduler.ScheduleJobRequest;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.time.TimeSource;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Checks new jobs, computes their first triggers, and stores them. Thread-safe and non-blocking. */
public record JobCreation(JobStore store, TriggerLoop triggers, JobTimes times, TimeSource time) {

    /** Of a job without its data. Thousands of them are claimed at a time. */
    public static final int MAX_DEFINITION = 8 << 10;

    /** Creates a job as Dapr's scheduler does: under its key, and {@linkplain #withDefaults with its defaults}. */
    public Mono<Boolean> create(ScheduleJobRequest request) {
        return Mono.defer(() -> create(JobKeys.key(request.getName(), request.getMetadata()), withDefaults(request)));
    }

    /**
     * Creates a job as it is requested. The replica must have joined.
     *
     * @return false if there is a job that must not be replaced; fails with {@link IllegalArgumentException} if the job is invalid
     */
    public Mono<Boolean> create(String key, ScheduleJobRequest request) {
        return Mono.defer(() -> {
            Job job = request.getJob();
            Trigger trigger = firstTrigger(key, request, times, time);
            if (trigger == null) {
                return request.getOverwrite() ? store.delete(key).thenReturn(true) : Mono.just(true);
            }
            return triggers.create(trigger, job.hasData() ? job.getData() : null, request.getOverwrite());
        });
    }

    /**
     * Null if the job is never due.
     *
     * @throws IllegalArgumentException if the job is invalid
     */
    public static @Nullable Trigger firstTrigger(
            String key, ScheduleJobRequest request, JobTimes times, TimeSource time) {
        Job job = request.getJob();
        Job withoutData = job.toBuilder().clearData().build();
        JobKey name = JobKeys.jobKey(request.getName(), request.getMetadata());
        JobNames.check(name);
        TriggerTimes.checkLimits(JobMessages.read(name, withoutData));
        // The database stores microseconds; the times of a job must be the same after a restart.
        Instant now = time.now().truncatedTo(ChronoUnit.MICROS);
        NextAttempt first = times.first(job, now);
        if (first == null) {
            return null;
        }
        NamedJob definition = NamedJob.newBuilder()
                .setName(request.getName())
                .setMetadata(JobKeys.withConcurrencyKey(
                        request.getMetadata(),
                        EnvelopeCodec.decodeBeginning(job.getData().getTypeUrl())
                                .concurrencyKey()))
                .setJob(withoutData)
                .build();
        if (definition.getSerializedSize() > MAX_DEFINITION) {
            throw new IllegalArgumentException("the job has " + definition.getSerializedSize()
                    + " bytes apart from its data (expected: at most " + MAX_DEFINITION + ")");
        }
        return new Trigger(
                key,
                ThreadLocalRandom.current().nextLong(),
                JobKeys.target(request.getMetadata()),
                first.progress(),
                times.withZone(definition),
                job.getData().getSerializedSize());
    }

    /** Adds the failure policy that is applied, and the one repetition of a reminder with a period of zero. */
    public static ScheduleJobRequest withDefaults(ScheduleJobRequest request) {
        Job.Builder job = request.getJob().toBuilder();
        // Dapr's sidecar does not say that it is triggered once.
        if (request.getMetadata().getTarget().hasActor()
                && !job.hasRepeats()
                && job.getSchedule().equals("@every 0s")) {
            job.setRepeats(1);
        }
        if (!job.hasFailurePolicy()) {
            job.setFailurePolicy(FailurePolicyMessages.policy(FailurePolicy.DEFAULT));
        }
        return request.toBuilder().setJob(job).build();
    }
}
