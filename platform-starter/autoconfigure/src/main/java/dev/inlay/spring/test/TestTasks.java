package dev.inlay.spring.test;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.job.run.TaskRecorder.Recorded;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.TaskCall;
import dev.inlay.job.TaskOptions;
import dev.inlay.spring.internal.test.KeysOfTests;
import dev.inlay.spring.internal.test.MockitoMatchers;
import dev.inlay.spring.internal.test.TaskEntry;
import dev.inlay.spring.internal.test.TaskLog;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A test bean that records the background tasks that the application enqueues, and can keep them from running:
 *
 * <pre>{@code
 * tasks.hold();
 * signUps.invited(42);
 * tasks.assertEnqueued(WelcomeMails.class, mails -> mails.send(42), TaskOptions.after(Duration.ofDays(1)));
 * }</pre>
 *
 * <p>A task counts as enqueued whether or not it has run since. It does not count if its transaction was rolled back, if it was dropped as
 * a duplicate, or if a later task has replaced it. A {@code @Transactional} test also sees the tasks of its own transaction.
 *
 * <p>The starter auto-configures the bean in tests. Each test sees only its own tasks, and none of them is a duplicate of an earlier test's task.
 * The bean is thread-safe.
 */
public final class TestTasks {

    private static final int MAX_SHOWN_TASKS = 20;

    private final JobRegistry registry;
    private final JobClient jobs;
    private final KeysOfTests keys;
    private final TaskLog log;
    private final Set<String> heldMethods = ConcurrentHashMap.newKeySet();

    /**
     * Creates the bean. Tests inject the auto-configured bean instead of calling this constructor.
     *
     * @param runtime the application's runtime
     */
    public TestTasks(InlayRuntime runtime) {
        this.registry = runtime.client(JobRegistry.class);
        this.jobs = runtime.client(JobClient.class);
        this.keys = new KeysOfTests(jobs);
        this.log = new TaskLog(runtime.client(JobChanges.class).time(), keys);
        registry.tasks().setListener(log);
    }

    /**
     * Pauses all {@link dev.inlay.job.Durable @Durable} methods, so that tasks are stored but do not run. The tasks of these methods are
     * deleted after the test, unless you {@link #release} them.
     */
    public void hold() {
        BlockingJobClient client = jobs.blocking();
        List<String> paused = client.paused();
        for (String method : registry.methodNames()) {
            if (registry.handlerOf(TaskNames.of(method, null)) != null && !paused.contains(method)) {
                heldMethods.add(method);
                client.pause(method);
            }
        }
    }

    /** Lets the tasks run that {@link #hold} has kept waiting. With virtual time, {@code TestTime.awaitIdle} then waits for those that are due. */
    public void release() {
        for (String method : heldMethods) {
            jobs.blocking().resume(method);
            heldMethods.remove(method);
        }
    }

    /** Discards the tasks that were recorded so far, which does not delete them. This happens automatically before each test. */
    public void clear() {
        log.forgetCalls();
    }

    /** Prepares the bean for a test. Inlay calls this method. */
    public void beginTest() {
        clear();
        keys.beginTest();
    }

    /** Deletes the tasks that a test has held. Inlay calls this method. */
    public void endTest() {
        keys.endTest();
        deleteHeld();
    }

    /** Leaves no task to a later test that this test did not want to run. */
    private void deleteHeld() {
        heldMethods.forEach(method -> jobs.blocking().deleteAll(TaskNames.PREFIX + method + ":"));
        release();
    }

    /** {@return the tasks that were enqueued in this test, in the order of the calls} */
    public List<EnqueuedTask> enqueued() {
        return log.read(entry -> true, entries -> tasksAmong(entries, entry -> true));
    }

    /**
     * Asserts that a call was enqueued exactly once in this test, with any options.
     *
     * @param <T> the type of the bean
     * @param type the class or interface of the bean
     * @param call the expected call with its arguments, as {@code mails -> mails.send(42)}
     * @return the task
     * @throws AssertionError if there is no such task, or several. The message lists the tasks of the test
     */
    public <T> EnqueuedTask assertEnqueued(Class<T> type, TaskCall<T> call) {
        Recorded expected = expected(type, call);
        return assertCount(1, expected, entry -> true, "").get(0);
    }

    /**
     * Asserts that a call was enqueued exactly once in this test, with a due time and further options.
     *
     * @param <T> the type of the bean
     * @param type the class or interface of the bean
     * @param call the expected call with its arguments, as {@code mails -> mails.send(42)}
     * @param options the expected due time, of which a delay counts from the call of {@code enqueue}. The key, the label, the concurrency
     *     key and the choice for a duplicate are compared only if these options have them
     * @return the task
     * @throws AssertionError if there is no such task, or several. The message lists the tasks of the test
     */
    public <T> EnqueuedTask assertEnqueued(Class<T> type, TaskCall<T> call, TaskOptions options) {
        Recorded expected = expected(type, call);
        return assertCount(1, expected, entry -> entry.has(options), " with " + options)
                .get(0);
    }

    /**
     * Asserts that a call was not enqueued in this test.
     *
     * @param <T> the type of the bean
     * @param type the class or interface of the bean
     * @param call the call with its arguments, as {@code mails -> mails.send(42)}
     * @throws AssertionError if there is such a task. The message lists the tasks of the test
     */
    public <T> void assertNotEnqueued(Class<T> type, TaskCall<T> call) {
        assertCount(0, expected(type, call), entry -> true, "");
    }

    /** A matcher can also be why the call cannot be recorded, as when its null is unboxed. */
    private <T> Recorded expected(Class<T> type, TaskCall<T> call) {
        Recorded recorded;
        try {
            recorded = registry.tasks().record(type, call);
        } catch (RuntimeException e) {
            MockitoMatchers.refuse();
            throw e;
        }
        MockitoMatchers.refuse();
        return recorded;
    }

    private List<EnqueuedTask> assertCount(
            int count, Recorded call, Predicate<TaskEntry> condition, String conditionText) {
        Predicate<TaskEntry> isSought = condition.and(entry -> entry.isCallOf(call));
        return log.read(isSought, entries -> {
            List<EnqueuedTask> found = tasksAmong(entries, isSought);
            if (found.size() != count) {
                throw new AssertionError("expected " + (count == 0 ? "no" : "one") + " task " + TaskEntry.describe(call)
                        + conditionText + ", but found " + found.size() + ". " + listing(entries, call));
            }
            return found;
        });
    }

    private static List<EnqueuedTask> tasksAmong(List<TaskEntry> entries, Predicate<TaskEntry> isSought) {
        return entries.stream()
                .filter(TaskEntry::isEnqueued)
                .filter(isSought)
                .map(TaskEntry::toTask)
                .toList();
    }

    /** The most similar calls come first. */
    private static String listing(List<TaskEntry> entries, Recorded sought) {
        if (entries.isEmpty()) {
            return "Nothing was enqueued in this test.";
        }
        String method = sought.method().name();
        String rest = entries.size() > MAX_SHOWN_TASKS ? "\n  and " + (entries.size() - MAX_SHOWN_TASKS) + " more" : "";
        return entries.stream()
                .sorted(Comparator.comparing((TaskEntry entry) -> !entry.isCallOf(sought))
                        .thenComparing(entry -> !entry.call.method().name().equals(method)))
                .limit(MAX_SHOWN_TASKS)
                .map(TaskEntry::toString)
                .collect(Collectors.joining("\n  ", "The calls of enqueue in this test:\n  ", rest));
    }
}
