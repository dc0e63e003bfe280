package dev.inlay.internal.job.model;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobNames;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.protocol.internal.scheduler.JobMetadata;
import dev.inlay.protocol.internal.scheduler.JobTargetMetadata;
import dev.inlay.protocol.internal.scheduler.TargetActorReminder;
import dev.inlay.protocol.internal.scheduler.TargetJob;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys of jobs, in Dapr's form: {@code app||namespace||app id||name}, and {@code actorreminder||namespace||type||id||name}
 * for reminders. The first three parts are the target, by which jobs find the applications that accept them.
 */
public final class JobKeys {

    private static final String SEPARATOR = "||";
    private static final String APP = "app";
    private static final String REMINDER = "actorreminder";

    private static final int MAX_BYTES = 512;

    /** What the keys of all failed triggers start with. No job has such a key. */
    public static final String FAILED = "failed" + SEPARATOR;

    private JobKeys() {}

    /**
     * The key of a job.
     *
     * @throws IllegalArgumentException if the name or another part is invalid
     */
    public static String key(String name, JobMetadata metadata) {
        JobNames.check(jobKey(name, metadata));
        String key = prefix(metadata) + name;
        if (key.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new IllegalArgumentException("the key of the job, '" + key + "', is longer than " + MAX_BYTES
                    + " bytes (expected: shorter names of job, actor and application)");
        }
        return key;
    }

    /** A target of an application, as the protocol has it. */
    public static JobMetadata metadata(AppIdentity app, JobTarget target) {
        JobTargetMetadata.Builder type = JobTargetMetadata.newBuilder();
        if (target instanceof JobTarget.Actor actor) {
            type.setActor(TargetActorReminder.newBuilder().setType(actor.type()).setId(actor.id()));
        } else {
            type.setJob(TargetJob.getDefaultInstance());
        }
        return JobMetadata.newBuilder()
                .setAppId(app.appId())
                .setNamespace(app.namespaceOrDefault())
                .setTarget(type)
                .build();
    }

    /** The scheduler reads the definition of a task without its data, so the definition repeats the concurrency key. */
    public static JobMetadata withConcurrencyKey(JobMetadata metadata, @Nullable String key) {
        return key == null
                ? metadata
                : metadata.toBuilder().setConcurrencyKey(key).build();
    }

    /** The key of a job as the runtime knows it. */
    public static JobKey jobKey(String name, JobMetadata metadata) {
        TargetActorReminder actor = metadata.getTarget().getActor();
        return new JobKey(
                metadata.getTarget().hasActor()
                        ? JobTarget.actor(actor.getType(), actor.getId())
                        : JobTarget.APPLICATION,
                name);
    }

    /** What the keys of the failed triggers of a namespace start with. */
    public static String failedOf(String namespace) {
        return FAILED + namespace + SEPARATOR;
    }

    /** The same for an application, with the reminders that it has registered. The id of a trigger follows. */
    public static String failedOf(String namespace, String appId) {
        return failedOf(namespace) + appId + SEPARATOR;
    }

    public static String failedOf(QueueTarget.Application app) {
        return failedOf(app.namespace(), app.appId());
    }

    /** The inverse of {@link #failedOf(String, String)}, as the {@linkplain QueueTarget#text text of the application}. */
    public static String targetOfFailed(String prefix) {
        return APP + SEPARATOR + prefix.substring(FAILED.length());
    }

    /** Whether a key is that of a failed trigger. */
    public static boolean isFailed(String key) {
        return key.startsWith(FAILED);
    }

    /**
     * What the keys of all jobs with the same target start with. An actor without id stands for all actors of its type.
     *
     * @throws IllegalArgumentException if the metadata has no target
     */
    public static String prefix(JobMetadata metadata) {
        String target = target(metadata).text();
        String actor = metadata.getTarget().getActor().getId();
        return actor.isEmpty() ? target : target + actor + SEPARATOR;
    }

    /**
     * The target of a job.
     *
     * @throws IllegalArgumentException if the metadata has no target
     */
    public static QueueTarget target(JobMetadata metadata) {
        return switch (metadata.getTarget().getTypeCase()) {
            case JOB -> new QueueTarget.Application(metadata.getNamespace(), metadata.getAppId());
            case ACTOR ->
                new QueueTarget.ActorType(
                        metadata.getNamespace(), actorType(metadata.getTarget().getActor()));
            case TYPE_NOT_SET ->
                throw new IllegalArgumentException("the metadata has no target (expected: a job or an actor)");
        };
    }

    private static String actorType(TargetActorReminder actor) {
        if (actor.getType().isEmpty()) {
            throw new IllegalArgumentException("the target is an actor without type");
        }
        return actor.getType();
    }

    /** Whether a key, or the prefix of keys, belongs to a reminder. */
    public static boolean isOfReminder(String key) {
        return key.startsWith(REMINDER + SEPARATOR);
    }

    /** The prefixes of all jobs. */
    public static List<String> ofAllNamespaces() {
        return List.of(APP + SEPARATOR, REMINDER + SEPARATOR);
    }

    /** The prefixes of all jobs of a namespace: that of applications, and that of actors. */
    public static String[] ofNamespace(String namespace) {
        return new String[] {
            APP + SEPARATOR + namespace + SEPARATOR, REMINDER + SEPARATOR + namespace + SEPARATOR,
        };
    }
}
