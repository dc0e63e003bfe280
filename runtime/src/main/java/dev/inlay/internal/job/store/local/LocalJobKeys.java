package dev.inlay.internal.job.store.local;

import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobTarget;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a {@link LocalJobStore}, which exist only in memory. Unlike Dapr's, they have no limit in bytes, and no name can contain
 * their separator. So all jobs of an actor, and all actors of a type, are neighbours.
 */
public final class LocalJobKeys {

    private static final String SEPARATOR = "\0";
    private static final String APP = "app" + SEPARATOR;
    private static final String ACTOR = "actor" + SEPARATOR;

    /** What the keys of background tasks start with. */
    static final String TASKS = APP + TaskNames.PREFIX;

    private LocalJobKeys() {}

    public static String key(JobKey key) {
        return key.target() instanceof JobTarget.Actor actor
                ? ACTOR + actor.type() + SEPARATOR + actor.id() + SEPARATOR + key.name()
                : APP + key.name();
    }

    /** An actor without id stands for all actors of its type. */
    public static String prefix(JobTarget target) {
        return target instanceof JobTarget.Actor actor && actor.id().isEmpty()
                ? ACTOR + actor.type() + SEPARATOR
                : key(new JobKey(target, ""));
    }

    /** The inverse of {@link #key}. */
    static JobKey parse(String key) {
        if (key.startsWith(APP)) {
            return new JobKey(JobTarget.APPLICATION, key.substring(APP.length()));
        }
        String[] parts = key.split(SEPARATOR, 4);
        return new JobKey(JobTarget.actor(parts[1], parts[2]), parts[3]);
    }

    static String ofFailed(String id) {
        return JobKeys.FAILED + id;
    }

    /** The inverse of {@link #ofFailed}; null for the key of a job. */
    static @Nullable String failedId(String key) {
        return key.startsWith(JobKeys.FAILED) ? key.substring(JobKeys.FAILED.length()) : null;
    }
}
