package dev.inlay.job;

import dev.inlay.codec.TypeRef;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A reactive client that schedules, reads and deletes the jobs of this application at run time. A job is a stored
 * schedule with a name and optional data.
 *
 * <p>The starter auto-configures a bean of this type. In Spring MVC and other blocking code, use {@link #blocking()}.
 * For a fixed schedule, declare it in the {@link Job @Job} annotation instead.
 *
 * <p>When a job is due, Inlay calls the {@code @Job} method for its name or, if there is none, the endpoint
 * {@code POST /job/<name>}. Each due time causes at least one call, on one instance. If several due times pass while no
 * instance is running, there is a single call for all of them.
 *
 * <p>By default, a change takes effect immediately, even if the caller's database transaction is rolled back later.
 * With {@code inlay.defaults=2} or {@code inlay.outbox.jobs=true}, the change is part of that transaction.
 *
 * <p>A method sends its request when its result is subscribed to, and signals the exceptions that it documents as the
 * error of that result. The client is thread-safe.
 */
public interface JobClient {

    /**
     * Schedules a job without data. An existing job with the same name is replaced, and its schedule starts again.
     *
     * @param name the name of the job, which is unique within the application and must not contain a slash
     * @param options the schedule and the failure policy of the job
     * @return a {@code Mono} that completes when the job is stored
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.JobError#NAME_EMPTY} if the name is empty,
     *     with {@link dev.inlay.error.JobError#SCHEDULE_EMPTY} if the options have neither a schedule nor a due time,
     *     and with {@link dev.inlay.error.JobError#SCHEDULE} if the job is invalid or the scheduler cannot be reached
     */
    default Mono<Void> schedule(String name, JobOptions options) {
        return schedule(name, options, null);
    }

    /**
     * Schedules a job with data. An existing job with the same name is replaced, and its schedule starts again.
     *
     * @param name the name of the job, which is unique within the application and must not contain a slash
     * @param options the schedule and the failure policy of the job
     * @param data the value that each call of the handler gets, which is stored as JSON, or {@code null} for none
     * @return a {@code Mono} that completes when the job is stored
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.JobError#NAME_EMPTY} if the name is empty,
     *     with {@link dev.inlay.error.JobError#SCHEDULE_EMPTY} if the options have neither a schedule nor a due time,
     *     and with {@link dev.inlay.error.JobError#SCHEDULE} if the job is invalid or the scheduler cannot be reached
     * @throws dev.inlay.codec.CodecException if the data cannot be converted to JSON
     */
    Mono<Void> schedule(String name, JobOptions options, @Nullable Object data);

    /**
     * Schedules a job unless one with the same name exists. An existing job keeps its schedule and its progress, so
     * this method can be called at every start of the application.
     *
     * @param name the name of the job, which is unique within the application and must not contain a slash
     * @param options the schedule and the failure policy of the job
     * @param data the value that each call of the handler gets, which is stored as JSON, or {@code null} for none
     * @return {@code true} if the job was created. If the change waits in the outbox, as it does in a transaction,
     *     {@code true} means that no such job existed at the time of the call
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.JobError#NAME_EMPTY} if the name is empty,
     *     with {@link dev.inlay.error.JobError#SCHEDULE_EMPTY} if the options have neither a schedule nor a due time,
     *     and with {@link dev.inlay.error.JobError#SCHEDULE} if the job is invalid or the scheduler cannot be reached
     * @throws dev.inlay.codec.CodecException if the data cannot be converted to JSON
     */
    Mono<Boolean> scheduleIfAbsent(String name, JobOptions options, @Nullable Object data);

    /**
     * Reads a job.
     *
     * @param name the name of the job
     * @return the job, or an empty {@code Mono} if it does not exist or has been triggered for the last time
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.JobError#GET} if the scheduler fails or cannot
     *     be reached
     */
    Mono<ScheduledJob> get(String name);

    /**
     * Reads all jobs of this application.
     *
     * @return the jobs
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.JobError#LIST} if the scheduler fails or
     *     cannot be reached
     */
    Flux<ScheduledJob> list();

    /**
     * Deletes a job. The call also succeeds if the job does not exist.
     *
     * @param name the name of the job
     * @return a {@code Mono} that completes when the job is deleted
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.JobError#NAME_EMPTY} if the name is empty, and
     *     with {@link dev.inlay.error.JobError#DELETE} if the scheduler fails or cannot be reached
     */
    Mono<Void> delete(String name);

    /**
     * Deletes all jobs of this application whose names start with a prefix.
     *
     * @param namePrefix the prefix of the names
     * @return a {@code Mono} that completes when the jobs are deleted
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.JobError#DELETE} if the scheduler fails or
     *     cannot be reached
     */
    Mono<Void> deleteAll(String namePrefix);

    /**
     * Registers a function that handles the job with the given name in this process. It is the programmatic equivalent
     * of a {@link Job @Job} method, and takes precedence over the endpoint {@code POST /job/<name>}.
     *
     * @param <T> the type of the job's data
     * @param name the name of the job
     * @param type the type to which the job's data is converted
     * @param handler a function that gets the data of the job, or {@code null} if there is none, and must not block.
     *     The call succeeds when the returned publisher completes. If the publisher fails, the failure policy of the
     *     job decides on a retry
     */
    <T> void handle(String name, TypeRef<T> type, Function<@Nullable T, ? extends Publisher<?>> handler);

    /**
     * Registers a function that handles all jobs whose names start with a prefix, as {@link #handle} does for one job.
     * A handler for the exact name of a job takes precedence, followed by the handler with the longest prefix.
     *
     * @param <T> the type of the job's data
     * @param namePrefix the prefix of the names
     * @param type the type to which the job's data is converted
     * @param handler a function that gets the name and the data of the job, and must not block
     */
    default <T> void handleAll(
            String namePrefix, TypeRef<T> type, BiFunction<String, @Nullable T, ? extends Publisher<?>> handler) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement handleAll");
    }

    /**
     * Returns a client whose changes take effect immediately, even if the caller's transaction is rolled back. Only two
     * clients take part in transactions: the bean if {@code inlay.outbox.jobs} is {@code true}, and
     * {@link dev.inlay.actor.ActorContext#jobClient}.
     *
     * @return a client that ignores transactions, which is this client if it already does
     */
    default JobClient immediately() {
        return this;
    }

    /** {@return a client whose methods block until they have their result} */
    BlockingJobClient blocking();
}
