package dev.inlay.test;

import dev.inlay.internal.support.DetachedThreads;
import dev.inlay.internal.support.Durations;
import dev.inlay.test.RunningWork.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.scheduler.NonBlocking;

/**
 * Runs the tasks of a timeline on one thread, and moves its time: for {@link #advance}, and for a call that the test blocks for while
 * a retry is pending. Time moves to one timer after the other, and only while the application is idle. Thread-safe.
 */
final class TimeDriver {

    private static final Logger LOG = LoggerFactory.getLogger(TimeDriver.class);

    /** More timers with work would take minutes. */
    static final int MAX_STEPS = 1_000_000;

    /** Retries without a limit would never give a blocked test its turn back. */
    private static final Duration MAX_SKIP = Duration.ofHours(1);

    private static final Duration DEFAULT_TIMEOUT =
            Threads.isDebugging() ? Duration.ofDays(365) : Duration.ofSeconds(30);

    private static final long TIMEOUT_CHECK_MILLIS = 100;

    private final Timeline timeline;
    private final RunningWork activity;
    private final int maxSteps;
    private final ScheduledThreadPoolExecutor executor = newExecutor("inlay-virtual-time");

    /** A thread of its own, since the application may hold up that of {@link #executor}, or never let it run out of tasks. */
    private final ScheduledThreadPoolExecutor timeoutExecutor = newExecutor("inlay-test-timeout");

    private final AtomicBoolean isAwake = new AtomicBoolean();
    private final AtomicReference<@Nullable Advance> advance = new AtomicReference<>();
    private volatile Thread testThread = Thread.currentThread();
    private volatile Duration timeout = DEFAULT_TIMEOUT;

    /** Only for the thread of the executor, like {@link #isPolling}. */
    private final Map<Operation, Long> skippedNanos = new WeakHashMap<>();

    private boolean isPolling;

    private static final class Advance {

        private final long target;
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private long startedWork;
        private int steps;

        Advance(long target) {
            this.target = target;
        }
    }

    /** @param maxSteps how many timers may cause work in one advance */
    TimeDriver(Timeline timeline, RunningWork activity, int maxSteps) {
        this.timeline = timeline;
        this.activity = activity;
        this.maxSteps = maxSteps;
        CallTimeout calls = new CallTimeout(timeline, activity);
        timeoutExecutor.scheduleWithFixedDelay(
                () -> checkTimeout(calls), TIMEOUT_CHECK_MILLIS, TIMEOUT_CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static ScheduledThreadPoolExecutor newExecutor(String name) {
        return new ScheduledThreadPoolExecutor(
                1,
                DetachedThreads.daemons(work -> new DriverThread(work, name)),
                new ThreadPoolExecutor.DiscardPolicy());
    }

    private void checkTimeout(CallTimeout calls) {
        // An advance has its own timeout and error.
        if (advance.get() == null) {
            try {
                calls.abortOverdueCalls(timeout);
            } catch (RuntimeException | Error e) {
                // The executor would end the checks without a word.
                LOG.error("A call could not be aborted", e);
            }
        }
    }

    void beginTest() {
        testThread = Thread.currentThread();
        timeout = DEFAULT_TIMEOUT;
    }

    void setTimeout(Duration limit) {
        timeout = limit;
    }

    void advance(Duration duration) {
        if (activity.isInFrame()) {
            throw new IllegalStateException(
                    "the time cannot advance within a call, job or event, which it would wait for"
                            + " (cure: advance it in the test method)");
        }
        Advance request = new Advance(timeline.after(duration));
        if (isClosed() || !advance.compareAndSet(null, request)) {
            throw new IllegalStateException(
                    isClosed() ? "the application has been closed" : "another thread is advancing the time");
        }
        try {
            wake();
            await(request);
        } finally {
            advance.compareAndSet(request, null);
        }
    }

    /** The timeout is checked here, since the application may hold up the thread of the executor. */
    private void await(Advance request) {
        while (true) {
            long before = timeline.elapsed();
            try {
                request.done.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                if (timeline.elapsed() == before) {
                    throw activity.failure(
                            "the application is still busy at " + timeline.instant() + " after "
                                    + Durations.format(timeout) + " of real time",
                            "let that finish, as virtual time stands still while it runs; wait with TestTime.sleep; or TestTime.setTimeout");
                }
            } catch (ExecutionException e) {
                throw new IllegalStateException(
                        Objects.requireNonNull(e.getCause()).getMessage(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while the time was advancing", e);
            }
        }
    }

    /** To be called when there is a new task, or the application may be idle. */
    void wake() {
        if (!isAwake.getAndSet(true)) {
            executor.execute(this::drive);
        }
    }

    private void drive() {
        isAwake.set(false);
        while (!isClosed()) {
            Timeline.Task task = timeline.pollReady();
            if (task != null) {
                run(task);
                continue;
            }
            Advance request = advance.get();
            if (!(request == null ? stepForCalls() : step(request))) {
                return;
            }
        }
    }

    private void run(Timeline.Task task) {
        try {
            activity.runUnattended(task::run);
        } catch (RuntimeException | Error e) {
            LOG.error("A task of the runtime failed", e);
        }
    }

    /** In this order: work adds its tasks before it ends. */
    private boolean isIdle() {
        return activity.isIdle() && !timeline.hasReady();
    }

    /** Returns whether there is more to do at once. */
    private boolean step(Advance request) {
        if (!isIdle()) {
            poll();
            return false;
        }
        long startedWork = activity.startedWork();
        if (startedWork != request.startedWork && request.steps++ > maxSteps) {
            advance.compareAndSet(request, null);
            request.done.completeExceptionally(new IllegalStateException("more than " + maxSteps
                    + " triggers and retries were due until " + timeline.instant()
                    + " (cure: a shorter duration or longer periods; the log shows what keeps failing)"));
            return true;
        }
        request.startedWork = startedWork;
        if (!timeline.step(request.target)) {
            advance.compareAndSet(request, null);
            request.done.complete(null);
        }
        return true;
    }

    /** Returns whether there is more to do at once. */
    private boolean stepForCalls() {
        List<Operation> calls = activity.calls();
        if (calls.isEmpty()) {
            return false;
        }
        for (Operation call : calls) {
            // Between the checks, the test may block for a new call, which does not need any time to pass.
            long changes = activity.changes();
            if (activity.hasPause() && isIdle() && isAwaited(call) && activity.changes() == changes) {
                skip(call);
                return true;
            }
        }
        poll();
        return false;
    }

    /** The test itself may block for a response, while a thread of the web server has made the call. */
    private boolean isAwaited(Operation call) {
        return (Threads.isBlocked(call.thread()) || Threads.isBlocked(testThread)) && advance.get() == null;
    }

    private void skip(Operation call) {
        long before = timeline.elapsed();
        boolean hasTimer = timeline.step(before + MAX_SKIP.toNanos() - skippedNanos.getOrDefault(call, 0L));
        skippedNanos.merge(call, timeline.elapsed() - before, Long::sum);
        if (!hasTimer) {
            call.abort(
                    activity.failure(
                            "the call still waits for retries after " + Durations.format(MAX_SKIP) + " of virtual time",
                            "maxRetries in the policy, or TestFaults.failNext; or subscribe without blocking, and advance the time. For the result of a workflow, advance the time first; WorkflowInfo.stuckReason says if it is stalled"));
        }
    }

    /** Nothing announces that a thread has blocked. The delay has no influence on results. */
    private void poll() {
        if (!isPolling) {
            isPolling = true;
            executor.schedule(
                    () -> {
                        isPolling = false;
                        drive();
                    },
                    1,
                    TimeUnit.MILLISECONDS);
        }
    }

    void close() {
        executor.shutdownNow();
        timeoutExecutor.shutdownNow();
    }

    boolean isClosed() {
        return executor.isShutdown();
    }

    /** Blocking clients refuse to run here, as on the runtime's usual threads. */
    private static final class DriverThread extends Thread implements NonBlocking {

        DriverThread(Runnable work, String name) {
            super(null, work, name, 0, false);
        }
    }
}
