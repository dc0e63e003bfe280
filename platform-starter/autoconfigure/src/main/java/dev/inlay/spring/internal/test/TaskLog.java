package dev.inlay.spring.internal.test;

import dev.inlay.internal.job.run.TaskListener;
import dev.inlay.internal.job.run.TaskRecorder.Recorded;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskReceipt.Outcome;
import dev.inlay.spring.internal.test.TaskEntry.State;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The calls of {@code enqueue} in one test. Thread-safe. */
public final class TaskLog implements TaskListener {

    /** An isolated application may also run without tests, which clear the log. */
    private static final long MAX_BYTES = 16 << 20;

    /** The objects of an entry, with its name. */
    private static final int OVERHEAD = 400;

    private static final Duration MAX_WAIT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronizationManager",
            TaskLog.class.getClassLoader());

    private final TimeSource time;
    private final KeysOfTests keys;
    private final List<TaskEntry> entries = new ArrayList<>();
    private final Map<String, List<TaskEntry>> byName = new HashMap<>();
    private long bytes;

    public TaskLog(TimeSource time, KeysOfTests keys) {
        this.time = time;
        this.keys = keys;
    }

    @Override
    public synchronized void called(JobSpec task, Recorded call, TaskOptions options) {
        bytes += OVERHEAD + call.arguments().length;
        if (bytes <= MAX_BYTES) {
            TaskEntry entry = new TaskEntry(task.key().name(), call, options, time.now());
            entries.add(entry);
            byName.computeIfAbsent(entry.name, absent -> new ArrayList<>(1)).add(entry);
        }
    }

    @Override
    public synchronized void joined(List<JobSpec> tasks) {
        TaskTransaction transaction = HAS_TRANSACTIONS ? TaskTransaction.current(this) : null;
        for (JobSpec task : tasks) {
            TaskEntry entry = entryOf(task, State.REFUSED);
            if (entry != null) {
                entry.state = State.UNCOMMITTED;
                if (transaction != null) {
                    transaction.add(entry);
                }
            }
        }
    }

    @Override
    public Mono<Outcome> storing(JobSpec task, Mono<Outcome> plainWrite) {
        Mono<Outcome> write = keys.storing(task.key().name(), plainWrite);
        return Mono.defer(() -> {
            TaskEntry entry = beginStoring(task);
            return entry == null
                    ? write
                    : write.doOnNext(outcome -> stored(entry, outcome))
                            .doOnError(failure -> failed(entry))
                            .doOnCancel(() -> failed(entry));
        });
    }

    private synchronized @Nullable TaskEntry beginStoring(JobSpec task) {
        TaskEntry direct = entryOf(task, State.REFUSED);
        TaskEntry entry = direct == null ? entryOf(task, State.UNCOMMITTED) : direct;
        if (entry != null) {
            entry.state = State.STORING;
        }
        return entry;
    }

    /** Tasks with a key share their name, and arrive in the order of their calls. */
    private @Nullable TaskEntry entryOf(JobSpec task, State state) {
        return byName.getOrDefault(task.key().name(), List.of()).stream()
                .filter(entry -> entry.state == state
                        && Arrays.equals(entry.call.arguments(), task.data().value()))
                .findFirst()
                .orElse(null);
    }

    private synchronized void stored(TaskEntry entry, Outcome outcome) {
        if (outcome == Outcome.REPLACED) {
            byName.getOrDefault(entry.name, List.of()).stream()
                    .filter(other -> other.state == State.STORED)
                    .reduce((earlier, later) -> later)
                    .ifPresent(waiting -> waiting.state = State.REPLACED);
        }
        entry.outcome = outcome;
        entry.state = outcome == Outcome.DROPPED ? State.DROPPED : State.STORED;
        // Otherwise a burst of duplicates would take quadratic time.
        byName.getOrDefault(entry.name, new ArrayList<>())
                .removeIf(other -> other.state == State.DROPPED || other.state == State.REPLACED);
    }

    private synchronized void failed(TaskEntry entry) {
        if (entry.state == State.STORING) {
            entry.state = State.REFUSED;
        }
    }

    /**
     * Reads the entries when the tasks of committed transactions have reached the scheduler.
     *
     * @param isAwaited the entries to wait for although their commit is unknown, as with a transaction that Spring does not manage
     * @throws IllegalStateException if the log is incomplete
     */
    public <T> T read(Predicate<TaskEntry> isAwaited, Function<List<TaskEntry>, T> reader) {
        Flux.interval(POLL_INTERVAL, TimeSource.system().scheduler())
                .startWith(0L)
                .onBackpressureDrop()
                .take(MAX_WAIT.dividedBy(POLL_INTERVAL))
                .any(tick -> isSettled(isAwaited))
                .block();
        synchronized (this) {
            if (bytes > MAX_BYTES) {
                throw new IllegalStateException(
                        "the tasks of this test need more than " + MAX_BYTES
                                + " bytes, so not all were recorded (cure: call TestTasks.clear() in between, or count them with JobClient)");
            }
            return reader.apply(entries);
        }
    }

    private synchronized boolean isSettled(Predicate<TaskEntry> isAwaited) {
        return entries.stream()
                .noneMatch(entry -> entry.isOnItsWay()
                        || (entry.state == State.UNCOMMITTED
                                && entry.isInOwnTransaction == null
                                && isAwaited.test(entry)));
    }

    @Override
    public void clear() {
        keys.clear();
        forgetCalls();
    }

    public synchronized void forgetCalls() {
        entries.clear();
        byName.clear();
        bytes = 0;
    }
}
