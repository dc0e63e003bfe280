package dev.inlay.job;

import dev.inlay.codec.TypeRef;
import dev.inlay.internal.support.CallerErrors;
import java.sql.Connection;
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
 * <p>In a database transaction, a change is part of that transaction. In a method of an actor, it is committed with the state.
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
     * Reads all jobs of this application, without its background tasks.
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
     * Enqueues a background task that is due immediately. In a database transaction, the task is part of that transaction.
     *
     * @param <T> the type of the bean
     * @param type the class or interface of the bean
     * @param call calls the method, as {@code mails -> mails.send(id)}. The arguments are stored as JSON
     * @return the name of the task
     * @throws IllegalArgumentException if the call is not that of one {@link Durable @Durable} method
     */
    default <T> Mono<String> enqueue(Class<T> type, TaskCall<T> call) {
        return enqueue(type, call, TaskOptions.now());
    }

    /**
     * Enqueues a background task with a due time or a key. In a database transaction, the task is part of that transaction.
     *
     * @param <T> the type of the bean
     * @param type the class or interface of the bean
     * @param call calls the method, as {@code mails -> mails.send(id)}. The arguments are stored as JSON
     * @param options when the task is due, and its key
     * @return the name of the task, or that of the existing task with the same key
     * @throws IllegalArgumentException if the call is not that of one {@link Durable @Durable} method
     */
    default <T> Mono<String> enqueue(Class<T> type, TaskCall<T> call, TaskOptions options) {
        throw unsupported("enqueue");
    }

    /**
     * Enqueues a background task as {@link #enqueue(Class, TaskCall, TaskOptions)} does, and reports whether it was stored, was dropped
     * as a duplicate, or has replaced or follows another task. In a database transaction, the outcome for a task with a key is
     * {@linkplain TaskReceipt#isProvisional provisional}.
     *
     * @param <T> the type of the bean
     * @param type the class or interface of the bean
     * @param call calls the method, as {@code mails -> mails.send(id)}. The arguments are stored as JSON
     * @param options when the task is due, its keys, and the choice for a duplicate
     * @return the name of the task, and whether it was enqueued, was dropped, has replaced another task or follows one
     * @throws IllegalArgumentException if the call is not that of one {@link Durable @Durable} method
     */
    default <T> Mono<TaskReceipt> submit(Class<T> type, TaskCall<T> call, TaskOptions options) {
        throw unsupported("submit");
    }

    /**
     * Enqueues a background task for each item. In a database transaction, all tasks are part of that transaction. Otherwise a call
     * that fails may have enqueued some of them.
     *
     * @param <T> the type of the bean
     * @param <E> the type of the items
     * @param type the class or interface of the bean
     * @param items the items, which are read once
     * @param call calls the method for an item, as {@code Mails::send}
     * @return a {@code Mono} that completes when the tasks are stored
     * @throws IllegalArgumentException if the call is not that of one {@link Durable @Durable} method
     */
    default <T, E> Mono<Void> enqueueAll(Class<T> type, Iterable<E> items, TaskCall.ForEach<T, E> call) {
        return enqueueAll(type, items, call, item -> TaskOptions.now());
    }

    /**
     * Enqueues a background task for each item, each with its own due time or key.
     *
     * @param <T> the type of the bean
     * @param <E> the type of the items
     * @param type the class or interface of the bean
     * @param items the items, which are read once
     * @param call calls the method for an item, as {@code Mails::send}
     * @param options returns the options for an item
     * @return a {@code Mono} that completes when the tasks are stored
     * @throws IllegalArgumentException if the call is not that of one {@link Durable @Durable} method
     */
    default <T, E> Mono<Void> enqueueAll(
            Class<T> type, Iterable<E> items, TaskCall.ForEach<T, E> call, Function<E, TaskOptions> options) {
        throw unsupported("enqueueAll");
    }

    /**
     * Pauses a job, or all jobs and tasks of a method, on all instances within about a second. Runs in progress go on. The pause lasts
     * until {@link #resume}, even if the job is replaced or deleted. It is no part of a transaction.
     *
     * @param name the name of a job method, of a job or of a task
     * @return a {@code Mono} that completes when the pause is stored
     * @throws dev.inlay.error.InlayException if there is no such method or job
     */
    default Mono<Void> pause(String name) {
        throw unsupported("pause");
    }

    /**
     * Ends a pause. A repeating job runs once for all due times that it has missed. The call also succeeds if the name is not paused.
     *
     * @param name the name of a job method, of a job or of a task
     * @return a {@code Mono} that completes when the pause has ended
     */
    default Mono<Void> resume(String name) {
        throw unsupported("resume");
    }

    /**
     * Reads what is paused.
     *
     * @return the names that were passed to {@link #pause}
     */
    default Flux<String> paused() {
        throw unsupported("paused");
    }

    /**
     * Makes a job or task due immediately, also during a back-off. A repeating job continues on its schedule from now. The call has no
     * effect on a job that is due or running, and does not end a pause. It is no part of a transaction.
     *
     * @param name the name of a job or task
     * @return {@code false} if there is no such job
     */
    default Mono<Boolean> runNow(String name) {
        throw unsupported("runNow");
    }

    /**
     * Interrupts the run of a job or task, on whichever instance, without a retry. A task or a job that is due once is also deleted,
     * whereas a repeating job keeps its schedule. The call does not wait for the method to end, and is no part of a transaction.
     *
     * @param name the name of a job or task
     * @return {@code false} if there was nothing to cancel
     */
    default Mono<Boolean> cancel(String name) {
        throw unsupported("cancel");
    }

    /**
     * Reads the state and the next due time of a job or task.
     *
     * @param name the name of a job or task
     * @return the status, or an empty {@code Mono} if the job does not exist or has ended
     */
    default Mono<JobStatus> status(String name) {
        throw unsupported("status");
    }

    /**
     * Reads the state of the job methods that this instance has.
     *
     * @return the methods, in the order of their names
     */
    default Flux<JobMethodStatus> methods() {
        throw unsupported("methods");
    }

    /**
     * Reads the latest runs. Those of other instances appear after about a second.
     *
     * @param name the name of a job method, of a job or of a task
     * @param limit the maximum number of runs, from 1 to 1,000
     * @return the runs in progress, and then the others, the latest first
     */
    default Flux<JobRun> runs(String name, int limit) {
        throw unsupported("runs");
    }

    /**
     * Reads the latest runs that have failed or were lost in a crash.
     *
     * @param name the name of a job method, of a job or of a task
     * @param limit the maximum number of runs, from 1 to 1,000
     * @return the runs, the latest first
     */
    default Flux<JobRun> failedRuns(String name, int limit) {
        throw unsupported("failedRuns");
    }

    /**
     * Finds background tasks and jobs by state, method, key or label, also after they have failed or succeeded.
     *
     * @param query what to find, and which page
     * @return a page of the tasks
     */
    default Mono<TaskPage> search(TaskQuery query) {
        throw unsupported("search");
    }

    /**
     * Counts the background tasks and jobs that {@link #search} finds.
     *
     * @param query what to count. Its limit and its page are ignored
     * @return the numbers
     */
    default Mono<TaskCount> count(TaskQuery query) {
        throw unsupported("count");
    }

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
        throw unsupported("handleAll");
    }

    /**
     * Returns a client whose changes take effect immediately, even if the caller's transaction is rolled back. Only two
     * clients take part in transactions: the bean and
     * {@link dev.inlay.actor.ActorContext#jobClient}.
     *
     * @return a client that ignores transactions, which is this client if it already does
     */
    default JobClient immediately() {
        return this;
    }

    /**
     * Returns a client whose tasks and changes of jobs are part of the transaction of a connection, as with plain JDBC, Jdbi or
     * jOOQ. They take effect after its commit, and a rollback takes them back. In auto-commit mode, each is committed at
     * once. Inlay never commits or closes the connection.
     *
     * <p>The calls block for the database. They fail with an {@link IllegalStateException} on an event loop thread, if
     * the connection is closed, or if it does not lead to a database of the application.
     *
     * @param connection an open connection to a database of the application
     * @return a client for that connection, which is as little thread-safe as the connection
     * @throws UnsupportedOperationException if this client cannot take part in transactions, as in an application
     *     without a {@code DataSource}
     */
    default JobClient withConnection(Connection connection) {
        throw CallerErrors.cannotJoinConnection();
    }

    /** {@return a client whose methods block until they have their result} */
    BlockingJobClient blocking();

    private UnsupportedOperationException unsupported(String method) {
        return new UnsupportedOperationException(getClass().getName() + " does not implement " + method);
    }
}
