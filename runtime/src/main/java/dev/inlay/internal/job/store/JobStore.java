package dev.inlay.internal.job.store;

import com.google.protobuf.Any;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.TaskTable;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The jobs, in a database that several replicas can share, or in one process.
 *
 * <p>A due job is claimed by one replica, which triggers it and then records what follows. If the replica disappears, the
 * others expel it, which returns its triggers. From then on nothing that it writes about them has an effect, and until it joins
 * again it claims no trigger and loads the data of none.
 *
 * <p>Each job is in one queue: scheduled (by the time of its next attempt), claimed by the run of a replica, parked for its target, or
 * failed. What an operation does to one job is atomic. One on any number of jobs, as a list or the return of triggers, may work in pages:
 * it can miss a job that is written meanwhile, and be done in part when it fails.
 *
 * <p>An operation on a claimed trigger has an effect only if the job is in the queue of this run and has the same
 * generation and numbers of triggers and failures, so it can be repeated. Times are stored in microseconds and come from the caller. Keys
 * are ordered by their bytes in UTF-8. An object is one replica. {@code JobStoreRules} in the testkit checks all this.
 *
 * <p>A call completes when its changes are durable, and fails with {@link StoreException} if the database cannot be used.
 * Thread-safe and non-blocking.
 */
public interface JobStore {

    /** Whether it belongs to one instance of one application, whose scheduler makes every change itself and so need not poll. */
    default boolean isLocal() {
        return false;
    }

    /**
     * Registers this replica, which can then claim triggers. Returns the triggers that an earlier run with the same id has
     * left.
     *
     * @param address host and port for applications
     */
    Mono<Replica> join(String id, String address);

    /** Renews the registration of this replica, and returns the triggers of runs that are not registered to the scheduled ones.
     *
     * @return all replicas in the order of their ids; without this one if it has been expelled
     */
    Mono<List<Replica>> renew();

    /** Whether a run of a replica is registered now. One that is not will never be again. */
    Mono<Boolean> isRegistered(long run);

    /**
     * Records the end of a trigger, as {@link #finish} does, in a transaction of the application. Empty if that cannot reach the store.
     *
     * @param run the one that has claimed the trigger
     * @return false if that run does not have the trigger any more
     */
    default Mono<Boolean> finishIn(
            TaskTable.Caller transaction, long run, Trigger trigger, @Nullable NextAttempt next) {
        return Mono.empty();
    }

    /**
     * Whether the latest renewal has found that the database failed over or restarted since the renewal or join before it. The
     * registration of this replica and the results of its last triggers may be missing then.
     */
    default boolean mayHaveLostWrites() {
        return false;
    }

    /**
     * Removes a replica that has not renewed its registration, and returns its triggers.
     *
     * @param replica its last known state: one that has been renewed since is not removed
     */
    Mono<Void> expel(Replica replica);

    /** Removes this replica and returns its triggers. */
    Mono<Void> leave();

    /**
     * Creates a job or replaces the one with the same key.
     *
     * @param first its first trigger; if it is already due, this replica claims it, or parks it if its target is a method
     * @param data null for none
     * @param overwrite whether to replace a job
     * @return whether it was stored; false if there is one that must not be replaced
     */
    Mono<Boolean> create(Trigger first, boolean isDue, @Nullable Any data, boolean overwrite);

    /** The job with this key, with its data; empty if there is none. */
    Mono<NamedJob> get(String key);

    /** The data of the job with this key; empty if there is no such job. */
    default Mono<JobData> dataOf(String key) {
        return get(key).map(job -> JobMessages.data(job.getJob().getData()));
    }

    /** The jobs whose keys start with a prefix, {@linkplain KeyRange#withoutTasks without tasks}, in the order of their keys. Fails with {@link ListTooLongException}. */
    Mono<List<NamedJob>> list(String prefix);

    /** Deletes a job. Succeeds if there is none. */
    Mono<Void> delete(String key);

    /** Deletes the jobs whose keys start with a prefix. */
    Mono<Void> deleteAll(String prefix);

    /** Triggers that this replica has claimed. */
    record Claimed(List<Trigger> triggers, @Nullable Instant nextDue) {}

    /**
     * Claims triggers that are due, oldest first.
     *
     * @return the triggers, and when the next one is due that was not claimed; null if there is none
     */
    Mono<Claimed> claimDue(Instant now, int limit);

    /** All triggers that this run has claimed, in any order. Changes nothing. It finds the claims whose replies were lost. */
    Mono<List<Trigger>> claimed();

    /**
     * Jobs and failed triggers of all queues with their progress, in the order of their keys. Needs no {@link #join}, and changes nothing.
     *
     * @param after only greater keys; no characters for all
     */
    Mono<List<Trigger>> scan(String after, int limit);

    /** Claims parked triggers of a target, oldest first. */
    Mono<List<Trigger>> claimParked(QueueTarget target, int limit);

    /** The targets of parked triggers. Those of the concurrency keys of a method count as one, {@link QueueTarget.Method#withAnyKey}. */
    Mono<List<QueueTarget>> parkedTargets();

    /**
     * The first concurrency keys for which tasks of a method are parked, in a fixed order. The cost does not grow with the number of tasks.
     *
     * @param after only the keys that follow this one; no characters for all
     */
    Mono<List<String>> parkedKeys(QueueTarget methodTarget, String after, int limit);

    /** Returns a claimed trigger until it is claimed for its {@linkplain Trigger#queueTarget target}. */
    Mono<Void> park(Trigger trigger);

    /**
     * The data of claimed triggers, in their order. It is missing if the trigger is not claimed any more, because its job has
     * been deleted or replaced, or another replica has taken it over. The data of a job without data is the default instance.
     */
    Mono<List<Optional<Any>>> load(List<Trigger> triggers);

    /**
     * Records the end of a claimed trigger.
     *
     * @param next when the job is triggered next; null deletes it
     */
    Mono<Void> finish(Trigger trigger, @Nullable NextAttempt next);

    /**
     * The same for a trigger whose attempts are used up, which is kept as a failed one in the same transaction; see {@link FailedJobs}.
     *
     * @param report see {@link FailureReport#text}
     * @return false if the trigger is not claimed any more, so that nothing was kept
     */
    Mono<Boolean> fail(Trigger trigger, @Nullable NextAttempt next, Instant now, String report);

    /** Keeps a trigger as {@link #fail} does, although its job has been replaced. Leaves the replacement alone, and can be repeated. */
    Mono<Void> keep(Trigger trigger, Any data, Instant now, String report);

    /** The triggers that {@link #fail} has kept. */
    FailedTriggerStore failedTriggers();

    /** The job with this key; empty if there is none. */
    Mono<QueuedJob> find(String key);

    /** Gives a scheduled job another due time. Returns false if it is in another queue by now, or has made progress. */
    Mono<Boolean> reschedule(Trigger trigger, Instant due);

    /**
     * Deletes a job, and schedules another one in place of any with its own key. Does both or neither.
     *
     * @param found as {@link #find} has returned it
     * @return false if the job has been replaced, has made progress, or has been claimed or released since
     */
    Mono<Boolean> exchange(QueuedJob found, Trigger other, Any data);

    /** How many triggers are parked for a target, and for its concurrency keys. */
    Mono<Long> countParked(QueueTarget target);

    /**
     * The triggers that are parked for a target, and for its concurrency keys.
     *
     * @param oldest the earliest due time of those that were read; null if there is none
     */
    record Backlog(long count, @Nullable Instant oldest) {

        public Backlog plus(Backlog other, int limit) {
            boolean isOlder = oldest != null && (other.oldest == null || oldest.isBefore(other.oldest));
            return new Backlog(Math.min(limit, count + other.count), isOlder ? oldest : other.oldest);
        }
    }

    /** Counts at most so many triggers, so that the cost does not grow with the backlog. */
    Mono<Backlog> backlog(QueueTarget target, int limit);

    DocumentStore documents();

    JobListing listing();
}
