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

    /** No name of a job has it. */
    private static final String METHOD = "#";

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

    /** The same for the {@linkplain #appTarget target of an application}. */
    public static String failedOfTarget(String appTarget) {
        return FAILED + appTarget.substring(APP.length() + SEPARATOR.length());
    }

    /** The inverse of {@link #failedOfTarget}. */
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
        String target = target(metadata);
        String actor = metadata.getTarget().getActor().getId();
        return actor.isEmpty() ? target : target + actor + SEPARATOR;
    }

    /**
     * The target of a job.
     *
     * @throws IllegalArgumentException if the metadata has no target
     */
    public static String target(JobMetadata metadata) {
        return switch (metadata.getTarget().getTypeCase()) {
            case JOB -> appTarget(metadata.getNamespace(), metadata.getAppId());
            case ACTOR ->
                actorTarget(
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

    /** The target of an application's jobs. */
    public static String appTarget(String namespace, String appId) {
        return target(APP, namespace, appId);
    }

    /** The target of the jobs of a {@code @Durable} method. It is no part of their keys, because the methods of an application change. */
    public static String methodTarget(String appTarget, String method) {
        return appTarget + METHOD + method;
    }

    /** The same for a {@code @Job} method, whose jobs every release can run. */
    public static String jobMethodTarget(String appTarget, String method) {
        return methodTarget(appTarget, method) + METHOD;
    }

    public static boolean isJobMethodTarget(String target) {
        return target.endsWith(METHOD);
    }

    public static boolean isMethodTarget(String target) {
        return !isActorTarget(target) && target.contains(SEPARATOR + METHOD);
    }

    /**
     * The target for which the due tasks of a method with one concurrency key are parked.
     *
     * @param key as {@link TaskNames#concurrencyKey} returns it; no characters give what all these targets of the method begin with
     */
    public static String keyTarget(String methodTarget, String key) {
        return methodTarget + METHOD + key;
    }

    /** Stands for all {@linkplain #keyTarget targets of the keys} of a method. */
    public static String anyKeyTarget(String methodTarget) {
        return keyTarget(methodTarget, "*");
    }

    public static boolean isKeyTarget(String target) {
        int last = target.lastIndexOf(METHOD);
        return last >= 0 && !isJobMethodTarget(target) && isMethodTarget(target.substring(0, last));
    }

    /** The first argument of {@link #keyTarget}. Any other target is returned as it is. */
    public static String withoutKey(String target) {
        return isKeyTarget(target) ? target.substring(0, target.lastIndexOf(METHOD)) : target;
    }

    /** The first argument of {@link #methodTarget}. */
    public static String appOf(String methodTarget) {
        return methodTarget.substring(0, methodTarget.indexOf(SEPARATOR + METHOD) + SEPARATOR.length());
    }

    /** The second argument of {@link #methodTarget}. */
    public static String methodOf(String methodTarget) {
        return methodTarget.substring(appOf(methodTarget).length()).replace(METHOD, "");
    }

    /** The target of the reminders of an actor type. */
    public static String actorTarget(String namespace, String type) {
        return target(REMINDER, namespace, type);
    }

    private static String target(String kind, String namespace, String name) {
        return kind + SEPARATOR + namespace + SEPARATOR + name + SEPARATOR;
    }

    /** Whether a target belongs to an actor type. */
    public static boolean isActorTarget(String target) {
        return target.startsWith(REMINDER + SEPARATOR);
    }

    /** The app id or the actor type of a target. */
    public static String nameOf(String target) {
        int namespace = target.indexOf(SEPARATOR) + SEPARATOR.length();
        int name = target.indexOf(SEPARATOR, namespace) + SEPARATOR.length();
        return target.substring(name, target.length() - SEPARATOR.length());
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
