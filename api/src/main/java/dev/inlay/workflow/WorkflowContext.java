package dev.inlay.workflow;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The deterministic replacements for clocks, random values, sleeping and threads in the code of a
 * {@link Workflow @Workflow}. A workflow class gets its context as a constructor parameter, and may use it only on the
 * threads on which Inlay runs its code. Activities use {@link ActivityContext} instead.
 *
 * <p>A waiting workflow does not hold a thread for long. To free the thread, a waiting method throws an {@link Error},
 * and the workflow is replayed later. Workflow code must therefore not catch {@code Error} or {@code Throwable}. A
 * {@code finally} block runs at that moment but cannot take any step, and it runs again when the workflow really leaves
 * the {@code try} block.
 */
public interface WorkflowContext {

    /** {@return the id with which the workflow was started} */
    String id();

    /**
     * Returns the current time of the workflow, which is the same in each replay. Use it instead of
     * {@code Instant.now()}.
     *
     * @return the time at which the workflow was last woken up. It does not advance while the code runs
     */
    Instant now();

    /**
     * Returns a new UUID that is the same in each replay. Use it instead of {@code UUID.randomUUID()}. A call
     * counts as a step, so guard an added or removed one with {@link #patched}.
     *
     * @return a UUID that is unique, but must not be used as a secret
     */
    UUID uuid();

    /**
     * Runs a short piece of non-deterministic code, such as reading a setting, and stores its result. A replay returns
     * the stored result without running the code. For code that blocks or can fail, use an activity.
     *
     * @param <T> the type of the result
     * @param type the class to which the stored JSON is converted
     * @param code the code, which must not block
     * @return the result of the code
     */
    <T extends @Nullable Object> T once(Class<T> type, Supplier<T> code);

    /**
     * Tells whether the code is repeating steps that it has taken before. Use it only to suppress duplicate log lines
     * and metrics, never to decide on a step.
     *
     * @return {@code true} during a replay
     */
    boolean isReplaying();

    /**
     * Waits for the given time with a durable timer, which survives restarts. Use it instead of {@code Thread.sleep}.
     *
     * @param duration the time to wait
     * @throws WorkflowCancellation if the workflow is cancelled
     */
    void sleep(Duration duration);

    /**
     * Starts a durable timer without waiting for it, for example as a timeout in {@link #any}.
     *
     * @param duration the time after which the timer fires
     * @return a task that ends when the timer fires
     */
    Task<@Nullable Void> timer(Duration duration);

    /**
     * Waits until a condition is true. The condition is evaluated again after each signal and each result of a step.
     *
     * @param condition a condition that only reads fields of the workflow
     * @throws WorkflowCancellation if the workflow is cancelled
     */
    void await(BooleanSupplier condition);

    /**
     * Waits until a condition is true or a timeout has passed. The condition is evaluated again after each signal and
     * each result of a step.
     *
     * @param timeout the maximum time to wait
     * @param condition a condition that only reads fields of the workflow
     * @return {@code true} if the condition is met, or {@code false} if the timeout has passed first
     * @throws WorkflowCancellation if the workflow is cancelled
     */
    boolean await(Duration timeout, BooleanSupplier condition);

    /**
     * Runs a function in parallel with the code that follows, as in {@code flow.async(() -> payments.charge(order))}.
     * The function is workflow code: it can take several steps, wait, catch failures and start further functions.
     *
     * <p>The function runs at once, until it first waits. An exception up to that point is thrown by this method. Only
     * one function runs at a time, and the others go on only where it waits. A change of a field that spans a step
     * needs a {@linkplain #newLock lock}.
     *
     * <p>The workflow does not complete or continue as new until the task has ended, unless the task was passed to
     * {@link #any} and another task ended first. If the workflow fails, it stops the task as {@link Task#cancel} does,
     * and waits for its end. The failure of a task that nobody joins is logged as a warning.
     *
     * @param <T> the type of the result
     * @param call the function
     * @return a task for the result of the function, or for its {@link WorkflowFailure}
     */
    <T extends @Nullable Object> Task<T> async(Supplier<T> call);

    /**
     * Runs a function without a result in parallel, as {@link #async(Supplier)} does.
     *
     * @param call the function
     * @return a task that ends when the function has ended
     */
    Task<@Nullable Void> async(Runnable call);

    /**
     * Runs steps that a cancellation must not interrupt, and returns their result. A cancellation also spares the tasks
     * that the block starts, and is thrown at the first step after the block.
     *
     * @param <T> the type of the result
     * @param block the workflow code
     * @return the result of the block
     */
    default <T extends @Nullable Object> T uncancellable(Supplier<T> block) {
        return block.get();
    }

    /**
     * Runs steps without a result, as {@link #uncancellable(Supplier)} does.
     *
     * @param block the workflow code
     */
    default void uncancellable(Runnable block) {
        uncancellable(() -> {
            block.run();
            return true;
        });
    }

    /**
     * Returns a proxy of activities whose calls have other settings, as in
     * {@code flow.withOptions(payments, ActivityOptions.defaults().attempts(1)).charge(order)}.
     *
     * @param <A> the {@link Activities @Activities} type
     * @param activities the proxy that the constructor of the workflow has got, which keeps its settings
     * @param options the settings to override
     * @return the new proxy
     */
    default <A> A withOptions(A activities, ActivityOptions options) {
        return activities;
    }

    /**
     * Tells whether the history is so long that a workflow with a loop should call {@link #continueAsNew}. The result is
     * the same in each replay.
     *
     * @return {@code true} if the history has more than half of its maximum size, or more than 10,000 events
     */
    default boolean shouldContinueAsNew() {
        return false;
    }

    /**
     * Tells whether a signal or update method is waiting, for example for an activity. A workflow with such methods
     * calls {@code flow.await(() -> !flow.hasRunningHandlers())} before it reads its fields for its result or for
     * {@link #continueAsNew}.
     *
     * @return {@code true} if a signal or an update has reached the workflow, and its method has not ended
     */
    default boolean hasRunningHandlers() {
        return false;
    }

    /**
     * Creates a lock that excludes the {@link Run @Run} method, the functions of {@link #async(Supplier)}, and the
     * signal and update methods of this workflow from each other, also while they wait. Use it instead of
     * {@code synchronized} and {@code ReentrantLock}, and keep it in a field.
     *
     * <p>The lock is reentrant and fair, and adds nothing to the history, except for the timer of a {@code tryLock} with
     * a timeout. Code that waits for the lock gets a cancellation like any code that waits. Instead of
     * {@code newCondition}, unlock it and call {@link #await(BooleanSupplier)}.
     *
     * @return a lock that nobody holds
     */
    default Lock newLock() {
        return new ReentrantLock();
    }

    /**
     * Waits until all tasks have ended, and returns their results. If tasks have failed, this method still waits for
     * the others, and then throws the failure of the first failed task.
     *
     * @param <T> the type of the results
     * @param tasks the tasks to wait for
     * @return the results, in the order of the tasks
     * @throws ActivityFailure if the first failed task is an activity
     * @throws ChildWorkflowFailure if the first failed task is a child workflow
     * @throws WorkflowCancellation if the workflow is cancelled
     */
    <T extends @Nullable Object> List<T> all(List<? extends Task<? extends T>> tasks);

    /**
     * Waits until one of the tasks has ended. The other tasks keep running, but the workflow can complete without them.
     * If one of them is inside a {@code try} with a {@code finally} block by then, it is cancelled and awaited.
     *
     * @param <T> the type of the tasks
     * @param tasks the tasks to wait for
     * @return the task that has ended first, whose {@link Task#join} returns its result or throws its failure
     * @throws WorkflowCancellation if the workflow is cancelled
     */
    <T extends Task<?>> T any(List<T> tasks);

    /**
     * Returns a proxy that runs another workflow as a child, with a history of its own. Calling the {@link Run @Run}
     * method of the proxy starts the child and waits for its result, or throws a {@link ChildWorkflowFailure}. The id
     * of the child is generated, and begins with the id of this workflow, or with at least 190 characters of it.
     *
     * @param <W> the type of the child workflow
     * @param type the {@link Workflow @Workflow} class or interface of the child
     * @return the proxy
     */
    <W> W child(Class<W> type);

    /**
     * Returns a proxy that runs a child workflow with the given id, as {@link #child(Class)} does. If another workflow
     * has that id, even one that has ended, the call of the proxy throws a {@link ChildWorkflowFailure}.
     *
     * @param <W> the type of the child workflow
     * @param type the {@link Workflow @Workflow} class or interface of the child
     * @param id the id of the child
     * @return the proxy
     */
    <W> W child(Class<W> type, String id);

    /**
     * Starts a detached workflow in this application, and waits only until the start is stored. Unlike a child, that
     * workflow is not awaited, cancelled, terminated or purged together with this one.
     *
     * @param <W> the type of the new workflow
     * @param type its {@link Workflow @Workflow} class or interface
     * @param options its id and other options. A random id is the same in each replay
     * @param run a function that calls the {@link Run @Run} method with its arguments
     * @return the id of the new workflow
     * @throws WorkflowFailure of the type {@link WorkflowCallException} if the id is invalid or in use
     */
    default <W> String start(Class<W> type, StartOptions options, Consumer<W> run) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement start");
    }

    /**
     * Sends a signal to a workflow in this application, such as a child or the parent, and waits until the signal is
     * stored. The workflow gets the signal once, also after a crash.
     *
     * @param <W> the type of the receiving workflow
     * @param type its {@link Workflow @Workflow} class or interface
     * @param id its id
     * @param signal a function that calls one {@link Signal @Signal} method with its arguments
     * @throws WorkflowFailure of the type {@link WorkflowCallException} if the workflow does not exist or has ended. In
     *     a compensation, that is only logged
     */
    default <W> void signal(Class<W> type, String id, Consumer<W> signal) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement signal");
    }

    /**
     * Registers a compensation, which undoes a step if the workflow fails or is cancelled. This is the saga pattern.
     * Compensations run in the reverse order of their registration.
     *
     * <p>Register the compensation <i>before</i> its step, because a step can have an effect even though it fails. The
     * compensation must therefore succeed if there is nothing to undo. A termination runs no compensations, and
     * {@link #continueAsNew} discards them.
     *
     * @param compensation workflow code, which usually calls one activity
     */
    void onFailure(Runnable compensation);

    /**
     * Runs the registered compensations now, the last one first, and then discards them. If there are any
     * compensations, this method first stops the open activities and child workflows, and waits until they have ended.
     *
     * <p>The activities of a compensation are retried until they succeed. After their last regular attempt, the
     * workflow is shown as stalled while the retries continue.
     */
    void compensate();

    /**
     * Guards a change of the workflow's code, so that workflows that were started earlier can still be replayed. Put
     * the new steps into {@code if (flow.patched("name"))}. The result for a name stays the same within a run.
     *
     * @param name a name that identifies the change
     * @return {@code false} if the workflow had passed this point before the change was deployed, and otherwise
     *     {@code true}
     */
    boolean patched(String name);

    /**
     * Sets a tag, by which {@link WorkflowClient#find} can find the workflow. A workflow can have 32 tags. The key and
     * the value of a tag can have 255 characters together.
     *
     * @param key the name of the tag
     * @param value the value of the tag
     */
    void tag(String key, String value);

    /**
     * Ends this run, and starts a new run with the same id and an empty history. A workflow that loops for a long time
     * needs this method, because the size of a history is limited. Signals that have not been handled yet go to the new
     * run.
     *
     * @param <T> the return type of the {@link Run @Run} method
     * @param arguments the arguments for the {@code @Run} method of the new run
     * @return nothing, because the method never returns normally. The return type allows
     *     {@code return flow.continueAsNew(next)}
     */
    @SuppressWarnings("TypeParameterUnusedInFormals")
    <T> T continueAsNew(@Nullable Object @Nullable ... arguments);
}
