package dev.inlay.workflow;

import dev.inlay.codec.TypeRef;
import dev.inlay.internal.support.CallerErrors;
import java.sql.Connection;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A blocking client that starts the workflows of this application, sends them messages, and manages them, for Spring
 * MVC and other code that may block.
 *
 * <p>Inject it, or call {@link WorkflowClient#blocking()}. The documentation of {@link WorkflowClient} describes the functions
 * that the methods take, database transactions, and the errors that any call can have. In WebFlux code, use that client
 * instead: this one throws an {@link IllegalStateException} on an event loop thread. The client is thread-safe.
 */
public interface BlockingWorkflowClient {

    /**
     * Starts a workflow with the given id, as in {@code start(OrderWorkflow.class, "42", workflow ->
     * workflow.run(order))}. The call does not wait for the workflow to run.
     *
     * @param <W> the type of the workflow
     * @param type the {@link Workflow @Workflow} class or interface
     * @param id the id of the new workflow; {@link StartOptions#withId} describes the rules
     * @param run a function that calls the {@link Run @Run} method with its arguments
     * @return the id of the workflow, as soon as the start is stored
     * @throws WorkflowCallException with {@code ALREADY_EXISTS} if the id is in use
     * @throws IllegalArgumentException if the id is empty, or if the function does not call exactly the {@code @Run}
     *     method
     */
    default <W> String start(Class<W> type, String id, Consumer<W> run) {
        return start(type, StartOptions.withId(id), run);
    }

    /**
     * Starts a workflow with options, such as a random id, tags or a start time. The call does not wait for the
     * workflow to run.
     *
     * @param <W> the type of the workflow
     * @param type the {@link Workflow @Workflow} class or interface
     * @param options the id and the other options of the new workflow
     * @param run a function that calls the {@link Run @Run} method with its arguments
     * @return the id of the workflow, as soon as the start is stored
     * @throws WorkflowCallException with {@code ALREADY_EXISTS} if the id is in use and the options do not allow that,
     *     and with {@code INVALID} if the id, a tag or the start time is invalid
     * @throws IllegalArgumentException if the function does not call exactly the {@code @Run} method
     */
    <W> String start(Class<W> type, StartOptions options, Consumer<W> run);

    /**
     * Sends a one-way message to a workflow, as in {@code signal(OrderWorkflow.class, "42", OrderWorkflow::approve)}.
     * The call ends when the signal is stored. The signal then reaches the workflow once, unless the workflow ends
     * first.
     *
     * @param <W> the type of the workflow
     * @param type the {@link Workflow @Workflow} class or interface
     * @param id the id of the workflow
     * @param signal a function that calls one {@link Signal @Signal} method with its arguments
     * @throws WorkflowCallException with {@code NOT_FOUND} if no workflow has the id, and with {@code ENDED} if the
     *     workflow has ended. Inside a database transaction, the outbox keeps the call as a dead letter instead
     * @throws IllegalArgumentException if the function does not call exactly one {@code @Signal} method
     */
    <W> void signal(Class<W> type, String id, Consumer<W> signal);

    /**
     * Sends a signal to a workflow, and starts the workflow first if it does not exist. With
     * {@link StartOptions#replaceEnded}, it also starts a new workflow in the place of one that has ended. The start
     * and the signal are stored atomically. A new workflow gets the signal where its {@code @Run} method first waits,
     * or before that method if it would return without waiting.
     *
     * @param <W> the type of the workflow
     * @param type the {@link Workflow @Workflow} class or interface
     * @param options the id, and the options of a new workflow
     * @param run a function that calls the {@link Run @Run} method with the arguments for a new workflow
     * @param signal a function that calls one {@link Signal @Signal} method with its arguments
     * @return the id of the workflow, as soon as the signal is stored
     * @throws WorkflowCallException with {@code ENDED} if the workflow has ended and the options do not replace it
     * @throws IllegalArgumentException if a function does not call exactly one method of its kind
     */
    default <W> String signalWithStart(Class<W> type, StartOptions options, Consumer<W> run, Consumer<W> signal) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement signalWithStart");
    }

    /**
     * Reads information from a running or ended workflow. The query sees the stored state of the workflow, including
     * the signals that were sent before the query.
     *
     * <p>Each query replays the history in this instance of the application, so do not poll a long workflow with it.
     *
     * @param <W> the type of the workflow
     * @param <R> the type of the result
     * @param type the {@link Workflow @Workflow} class or interface
     * @param id the id of the workflow
     * @param query a function that calls one {@link Query @Query} method
     * @return the result of the method, which may be {@code null}
     * @throws WorkflowCallException with {@code NOT_FOUND} if no workflow has the id, and with {@code STALLED} if its
     *     history cannot be replayed
     * @throws IllegalArgumentException if the function does not call exactly one {@code @Query} method
     */
    <W, R> @Nullable R query(Class<W> type, String id, Function<W, @Nullable R> query);

    /**
     * Calls an {@link Update @Update} method of a workflow and waits for its result. To retry an update safely, use
     * {@link #update(Class, String, String, Function)}.
     *
     * @param <W> the type of the workflow
     * @param <R> the type of the result
     * @param type the {@link Workflow @Workflow} class or interface
     * @param id the id of the workflow
     * @param update a function that calls one {@link Update @Update} method
     * @return the result of the method, as soon as the change is stored; may be {@code null}
     * @throws WorkflowFailure if the method throws an exception
     * @throws WorkflowCallException with {@code NOT_FOUND} if no workflow has the id, and with {@code ENDED} if the
     *     workflow has ended. The reason is {@code UNAVAILABLE} if there is no result within 30 seconds; the update
     *     then remains stored and can still take effect
     * @throws IllegalArgumentException if the function does not call exactly one {@code @Update} method
     */
    <W, R> @Nullable R update(Class<W> type, String id, Function<W, @Nullable R> update);

    /**
     * Calls an {@link Update @Update} method of a workflow idempotently. A later call with the same update id has no
     * effect and gets the result of the first call, even after the workflow has ended.
     *
     * @param <W> the type of the workflow
     * @param <R> the type of the result
     * @param type the {@link Workflow @Workflow} class or interface
     * @param id the id of the workflow
     * @param updateId the idempotency key of the update, with 1 to 256 characters
     * @param update a function that calls one {@link Update @Update} method
     * @return the result of the method, as soon as the change is stored; may be {@code null}
     * @throws WorkflowFailure if the method throws an exception
     * @throws WorkflowCallException in the same cases as {@link #update(Class, String, Function)}
     * @throws IllegalArgumentException if the update id is empty or too long, or if the function does not call exactly
     *     one {@code @Update} method
     */
    <W, R> @Nullable R update(Class<W> type, String id, String updateId, Function<W, @Nullable R> update);

    /**
     * Calls an {@link Update @Update} method and waits for its result. The workflow is started first if necessary, as
     * by {@link #signalWithStart}. The call ignores database transactions.
     *
     * @param <W> the type of the workflow
     * @param <R> the type of the result
     * @param type the {@link Workflow @Workflow} class or interface
     * @param options the id, and the options of a new workflow
     * @param run a function that calls the {@link Run @Run} method with the arguments for a new workflow
     * @param update a function that calls one {@link Update @Update} method
     * @return the result of the method, as soon as the change is stored; may be {@code null}
     * @throws WorkflowFailure if the method throws an exception. A workflow that was started keeps running
     * @throws WorkflowCallException with {@code ENDED} if the workflow has ended and the options do not replace it, or
     *     if it ends without a reply, and with {@code UNAVAILABLE} if there is no result within 30 seconds
     * @throws IllegalArgumentException if a function does not call exactly one method of its kind
     */
    default <W, R> @Nullable R updateWithStart(
            Class<W> type, StartOptions options, Consumer<W> run, Function<W, @Nullable R> update) {
        return updateWithStart(type, options, run, UUID.randomUUID().toString(), update);
    }

    /**
     * Calls an {@link Update @Update} method idempotently, and starts the workflow first if necessary. A later call
     * with the same update id starts nothing and gets the result of the first call. A workflow that this method starts
     * in the place of another one inherits the most recent results.
     *
     * @param <W> the type of the workflow
     * @param <R> the type of the result
     * @param type the {@link Workflow @Workflow} class or interface
     * @param options the id, and the options of a new workflow
     * @param run a function that calls the {@link Run @Run} method with the arguments for a new workflow
     * @param updateId the idempotency key of the update, with 1 to 256 characters
     * @param update a function that calls one {@link Update @Update} method
     * @return the result of the method, as soon as the change is stored; may be {@code null}
     * @throws WorkflowFailure if the method throws an exception. A workflow that was started keeps running
     * @throws WorkflowCallException with {@code ENDED} if the workflow has ended and the options do not replace it, or
     *     if it ends without a reply, and with {@code UNAVAILABLE} if there is no result within 30 seconds
     * @throws IllegalArgumentException if a function does not call exactly one method of its kind
     */
    default <W, R> @Nullable R updateWithStart(
            Class<W> type, StartOptions options, Consumer<W> run, String updateId, Function<W, @Nullable R> update) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement updateWithStart");
    }

    /**
     * Waits until a workflow has ended, and returns the result of its {@link Run @Run} method. The wait has no timeout.
     *
     * @param <R> the type of the result
     * @param id the id of the workflow
     * @param type the type to which the result is converted, or {@code Void} to ignore the result
     * @return the result, or {@code null} if there is none
     * @throws WorkflowCancellation if the workflow was cancelled
     * @throws WorkflowFailure if the workflow has failed or was terminated
     * @throws WorkflowCallException with {@code NOT_FOUND} if no workflow has the id
     * @throws dev.inlay.codec.CodecException if the result cannot be converted to the type
     */
    default <R> @Nullable R result(String id, Class<R> type) {
        return result(id, TypeRef.of(type));
    }

    /**
     * Waits until a workflow has ended, and returns the result of its {@link Run @Run} method. The wait has no timeout.
     *
     * @param <R> the type of the result
     * @param id the id of the workflow
     * @param type the type to which the result is converted, or {@code Void} to ignore the result
     * @return the result, or {@code null} if there is none
     * @throws WorkflowCancellation if the workflow was cancelled
     * @throws WorkflowFailure if the workflow has failed or was terminated
     * @throws WorkflowCallException with {@code NOT_FOUND} if no workflow has the id
     * @throws dev.inlay.codec.CodecException if the result cannot be converted to the type
     */
    <R> @Nullable R result(String id, TypeRef<R> type);

    /**
     * Returns the current status of a workflow, without waiting for its end.
     *
     * @param id the id of the workflow
     * @return the status and other information, or {@code null} if no workflow has the id
     */
    @Nullable WorkflowInfo get(String id);

    /**
     * Searches the workflows of this application. The search uses an index that lags behind by about a second.
     *
     * @param criteria the conditions that the workflows must meet
     * @param limit the maximum number of workflows to return
     * @return the matching workflows, the newest first
     */
    List<WorkflowInfo> find(WorkflowCriteria criteria, int limit);

    /**
     * Requests that a workflow stops and runs its compensations. To stop a workflow without running its code, use
     * {@link #terminate}.
     *
     * <p>Running activities are interrupted and not retried, and child workflows in this application are cancelled.
     * The code of the workflow then gets a {@link WorkflowCancellation} where it waits or takes its next step. A
     * workflow that takes no further step completes normally. A second call has no effect. Only workflows that are
     * written as {@link Workflow @Workflow} classes can be cancelled.
     *
     * @param id the id of the workflow
     * @throws WorkflowCallException with {@code NOT_FOUND} if no workflow has the id, and with {@code ENDED} if the
     *     workflow has ended. Inside a database transaction, the outbox keeps the call as a dead letter instead
     */
    void cancel(String id);

    /**
     * Ends a workflow and its children immediately, without running their code or their compensations. Unlike
     * {@link #cancel}, this also ends a stalled workflow.
     *
     * @param id the id of the workflow
     * @throws WorkflowCallException with {@code NOT_FOUND} if no workflow has the id
     */
    void terminate(String id);

    /**
     * Pauses a workflow until {@link #resume} is called. Signals and the results of activities are kept for it in the
     * meantime.
     *
     * @param id the id of the workflow
     * @throws WorkflowCallException with {@code NOT_FOUND} if no workflow has the id
     */
    void suspend(String id);

    /**
     * Lets a suspended workflow continue.
     *
     * @param id the id of the workflow
     * @throws WorkflowCallException with {@code NOT_FOUND} if no workflow has the id
     */
    void resume(String id);

    /**
     * Continues a failed workflow at the steps that have failed. It is {@link #retry(String, boolean)} without the
     * permission to start over.
     *
     * @param id the id of the workflow
     */
    default void retry(String id) {
        retry(id, false);
    }

    /**
     * Runs a failed workflow again under the same id, with the signals and updates that it has accepted.
     *
     * <p>If an activity or a child has failed and no other one has begun since, the workflow continues with further
     * attempts of that step. Otherwise, as after a compensation, the workflow starts over and repeats all steps, with
     * new {@linkplain ActivityContext#idempotencyKey idempotency keys}.
     *
     * @param id the id of the workflow
     * @param mayStartOver whether steps that have succeeded may run again
     * @throws WorkflowCallException with {@code NOT_FOUND} if no workflow has the id, and with {@code INVALID} if the
     *     workflow has not failed, is a child, or would have to start over and may not
     */
    default void retry(String id, boolean mayStartOver) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement retry");
    }

    /**
     * Deletes an ended workflow and the descendants of all its runs, with their histories. The id can then be used again.
     *
     * @param id the id of the workflow
     * @throws WorkflowCallException with {@code NOT_FOUND} if no workflow has the id, and with {@code NOT_ENDED} if the
     *     workflow has not ended
     */
    void purge(String id);

    /**
     * Applies the current retention to the workflows that ended before it was set or changed. Those whose retention is
     * over are deleted now, and the others when it is over.
     *
     * <p>The call reads every workflow of this application, two at a time, so it can take long. If it fails or is
     * interrupted, it can be repeated.
     *
     * @return the number of workflows that were deleted now
     * @throws IllegalStateException if no retention is set, as with {@code inlay.workflows.retention}
     */
    default long applyRetention() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement applyRetention");
    }

    /**
     * Returns a client whose starts, signals and cancellations are part of the transaction of a connection, as with plain JDBC, Jdbi or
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
    default BlockingWorkflowClient withConnection(Connection connection) {
        throw CallerErrors.cannotJoinConnection();
    }

    /**
     * Returns a client whose starts, signals and cancellations take effect immediately, even if the caller's transaction is rolled
     * back.
     *
     * @return a client that ignores transactions
     */
    default BlockingWorkflowClient immediately() {
        return this;
    }
}
