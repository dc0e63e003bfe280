package dev.inlay.internal.schedule;

import dev.inlay.scheduler.JobSchedulerException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Keeps the jobs and reminders of an application, and triggers them when they are due: at least once for each due time. If
 * several due times have passed while nobody could be called, there is one trigger for all of them.
 *
 * <p>Implementations differ in who keeps the jobs: the scheduler of the control plane, the database of a cluster, or this process. Calls fail with
 * {@link JobSchedulerException}. Thread-safe.
 */
public interface JobScheduler {

    /** Connects to the schedulers, if they are other processes. Called once, when the runtime starts; calls before wait. */
    default void start() {}

    /**
     * Creates a job.
     *
     * @param overwrite whether to replace a job with the same key; otherwise the call fails if there is one
     */
    Mono<Void> schedule(JobSpec job, boolean overwrite);

    /**
     * For a job that is scheduled after a commit, when its caller cannot be told any more.
     *
     * @throws JobSchedulerException if there is no store for jobs
     */
    default void checkStore() {}

    /** The job with this key; empty if there is none. */
    Mono<JobSpec> get(JobKey key);

    /** When a job is triggered next; null if that is not known in this process. */
    default @Nullable Instant nextTime(JobSpec job) {
        return null;
    }

    /** Deletes a job. Succeeds if there is none. */
    Mono<Void> delete(JobKey key);

    /** The jobs of a target. An actor with an empty id stands for all actors of its type. */
    Flux<JobSpec> list(JobTarget target);

    /**
     * Deletes the jobs of a target whose names start with a prefix. An actor with an empty id stands for all actors of its
     * type.
     */
    Mono<Void> deleteAll(JobTarget target, String namePrefix);

    /**
     * Starts to deliver jobs of this application, until {@link #stopJobs}. Replaces the previous handler.
     */
    void startJobs(JobHandler handler);

    /** Stops to deliver jobs. Completes when the deliveries in progress have ended. */
    Mono<Void> stopJobs();

    /**
     * Starts to deliver reminders of these actor types, until called with other types or none. Replaces the previous handler.
     * Deliveries in progress continue.
     */
    void deliverReminders(Set<String> actorTypes, JobHandler handler);

    /** The triggers whose attempts are used up. */
    default FailedTriggers failedTriggers() {
        return NoFailedTriggers.INSTANCE;
    }

    /** Sets the listener for triggers that use up their attempts in this instance. It must not block. */
    default void onFailedTrigger(Consumer<JobKey> listener) {}

    /**
     * A text that changes when jobs of this application were left behind in another scheduler, and has no characters until then. No
     * value if that is not known.
     */
    default Mono<String> epoch() {
        return Mono.empty();
    }

    /** The addresses of the schedulers in use, for the metadata API; empty unless they are other processes. */
    default List<String> addresses() {
        return List.of();
    }

    /** Whether other instances of the application may use the same jobs. */
    default boolean isShared() {
        return !addresses().isEmpty();
    }

    /** Reads the jobs again after a test has changed their store, if this process keeps them. No delivery is in progress. */
    default Mono<Void> reload() {
        return Mono.empty();
    }

    /** A further interface of this scheduler; null if it has none of this type. */
    default <T> @Nullable T extension(Class<T> type) {
        return type.isInstance(this) ? type.cast(this) : null;
    }

    /** Stops all deliveries and closes connections. The jobs stay. */
    Mono<Void> close();
}
