package dev.inlay.testkit.internal.job;

import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.protocol.internal.scheduler.JobMetadata;
import dev.inlay.protocol.internal.scheduler.JobTargetMetadata;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.protocol.internal.scheduler.TargetActorReminder;
import dev.inlay.protocol.internal.scheduler.TargetJob;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** Jobs for tests, all in namespace {@code default}. */
public final class TestJobs {

    private static final String NAMESPACE = "default";
    private static final AtomicLong GENERATIONS = new AtomicLong();

    private TestJobs() {}

    /** The metadata of an application's jobs. */
    public static JobMetadata ofApp(String appId) {
        return JobMetadata.newBuilder()
                .setNamespace(NAMESPACE)
                .setAppId(appId)
                .setTarget(JobTargetMetadata.newBuilder().setJob(TargetJob.getDefaultInstance()))
                .build();
    }

    /** The metadata of an actor's reminders. */
    public static JobMetadata ofActor(String type, String id) {
        return JobMetadata.newBuilder()
                .setNamespace(NAMESPACE)
                .setAppId("host-of-" + type)
                .setTarget(JobTargetMetadata.newBuilder()
                        .setActor(TargetActorReminder.newBuilder().setType(type).setId(id)))
                .build();
    }

    /** A job that is triggered once. */
    public static Job once(Instant due) {
        return Job.newBuilder().setDueTime(due.toString()).build();
    }

    /** The first trigger of a new job. */
    public static Trigger trigger(String name, JobMetadata metadata, Job job, Instant due) {
        return new Trigger(
                JobKeys.key(name, metadata),
                GENERATIONS.incrementAndGet(),
                JobKeys.target(metadata),
                new Progress(due, due, 0, 0),
                NamedJob.newBuilder()
                        .setName(name)
                        .setMetadata(metadata)
                        .setJob(job)
                        .build(),
                0);
    }

    /** The first trigger of a new job that is triggered once. */
    public static Trigger trigger(String name, JobMetadata metadata, Instant due) {
        return trigger(name, metadata, once(due), due);
    }
}
