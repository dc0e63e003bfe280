package dev.inlay.internal.job.control;

import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.text.Sha256;
import dev.inlay.job.OnDuplicate;
import java.nio.charset.StandardCharsets;
import reactor.core.publisher.Mono;

/** What has taken the row of a task with a key while that task was running. The names are part of the control plane's protocol. */
public enum Follower {

    /** The task still has its row. */
    NONE,

    /** The task was deleted or cancelled, so nobody waits for its work. Its key may have been used again since. */
    WITHDRAWN,

    /** A duplicate, whose run is a retry of the same work. */
    SAME_ARGUMENTS,

    /** A duplicate that does not do the work of the task. */
    OTHER_ARGUMENTS;

    /**
     * A task that is running.
     *
     * @param arguments a hash
     */
    public record Query(String task, String triggerId, String arguments) {

        public static Query of(String task, String triggerId, byte[] arguments) {
            return new Query(task, triggerId, hash(arguments));
        }
    }

    private static String hash(byte[] arguments) {
        return Sha256.hex(new String(arguments, StandardCharsets.UTF_8));
    }

    /** Whether a failed attempt is the last one of its task, and only {@link JobStore#keep} can make it a failed trigger. */
    public boolean displaces(boolean areAttemptsUsedUp) {
        return this == OTHER_ARGUMENTS || (this == SAME_ARGUMENTS && areAttemptsUsedUp);
    }

    /** The instance of a cancelled run learns of that only with its next report. */
    static Mono<Follower> read(ApplicationStore store, Query run) {
        return inStore(store.jobs(), store.keyOf().apply(run.task()), run)
                .filterWhen(follower -> follower.displaces(true)
                        ? RunningJobs.stops(store).all(id -> !id.equals(run.triggerId()))
                        : Mono.just(true))
                .defaultIfEmpty(WITHDRAWN);
    }

    /** @param key that of the task in the store */
    public static Mono<Follower> inStore(JobStore jobs, String key, Query run) {
        return jobs.find(key)
                .flatMap(stored -> stored.trigger().attempt().triggerId().equals(run.triggerId())
                        ? Mono.just(NONE)
                        : jobs.dataOf(key).map(other -> of(other, run)))
                .defaultIfEmpty(WITHDRAWN);
    }

    private static Follower of(JobData other, Query run) {
        if (EnvelopeCodec.decodeBeginning(other.type()).onDuplicate() == OnDuplicate.DROP) {
            return WITHDRAWN;
        }
        return hash(other.value()).equals(run.arguments()) ? SAME_ARGUMENTS : OTHER_ARGUMENTS;
    }
}
