package dev.inlay.internal.job.run;

import dev.inlay.internal.concurrent.Alarm;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.host.ProcessName;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.RunReport;
import dev.inlay.internal.job.control.RunSizes;
import dev.inlay.internal.job.control.TaskText;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.job.JobRun;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/**
 * Reports the runs of this instance to the scheduler, once a second while there are some, and stops those that were cancelled. No job
 * waits for a report, so a crash loses the history of its last second. Thread-safe.
 */
final class RunReporter {

    private static final Logger LOG = LoggerFactory.getLogger(RunReporter.class);
    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    /** Of the runs that have ended and are not reported yet. Past it, the oldest are dropped. */
    private static final long MAX_BYTES = 2 << 20;

    /** So that the document of an instance fits into every store. */
    private static final int MAX_RUNNING = 500;

    /** For the same reason, the runs in progress share this size for their logs. */
    private static final long MAX_RUNNING_LOGS = 128 << 10;

    /** And this size for the labels and arguments of tasks with a key. */
    private static final long MAX_RUNNING_TEXTS = 64 << 10;

    private final JobRegistry registry;
    private final TimeSource time;
    private final String id = RandomIds.uuid();
    private final Set<ActiveRun> active = ConcurrentHashMap.newKeySet();
    private final Set<BiConsumer<JobRun, TaskText>> watchers = ConcurrentHashMap.newKeySet();
    private final Limiter reports;
    private final Alarm alarm;
    private final RateLimit warnings;
    private final Deque<Ended> ended = new ArrayDeque<>();
    private final ProcessName instance = new ProcessName();
    private long bytes;

    /** Null if it is not known what the scheduler has. */
    private RunReport.@Nullable Active reported = RunReport.Active.NONE;

    private Instant reportedAt = Instant.EPOCH;
    private boolean isFirst = true;
    private final AtomicBoolean isReporting = new AtomicBoolean();

    /** @param text null unless a task has succeeded */
    private record Ended(JobRun run, @Nullable TaskText text) {

        long size() {
            return RunSizes.of(run) + (text == null ? 0 : text.size());
        }
    }

    RunReporter(JobRegistry registry, TimeSource time) {
        this.registry = registry;
        this.time = time;
        this.reports = new Limiter("the reports of runs", 1, QueueLimit.STANDARD, time.detachedScheduler());
        this.alarm = new Alarm(this::ring, Duration.ZERO, time);
        this.warnings = new RateLimit(Duration.ofMinutes(1), time);
    }

    ActiveRun add(ActiveRun run) {
        if (run.triggerId() != null) {
            active.add(run);
            reportLater();
        }
        return run;
    }

    /** Returns the run as it has ended; null if it has not begun, or has no result. */
    @Nullable JobRun remove(ActiveRun run) {
        JobRun last = run.snapshot(instance.get(), RunLog.MAX_SIZE);
        JobRun result = last == null || last.state() == JobRun.State.RUNNING ? null : last;
        JobData data = run.job().data();
        TaskText text = result != null && result.state() == JobRun.State.SUCCEEDED
                ? TaskText.forHistory(run.name(), data, registry.keepsArguments(run.name()))
                : null;
        if (result != null && result.state() == JobRun.State.FAILED) {
            // The instance that has enqueued the task may have crashed before it could do so.
            registry.tasks().indexLabel(run.name(), data.type());
        }
        synchronized (this) {
            if (active.remove(run) && result != null && registry.history().maxBytes() > 0) {
                boolean hadRoom = bytes <= MAX_BYTES / 4;
                ended.addLast(new Ended(result, text));
                grow(ended.getLast());
                if (hadRoom && bytes > MAX_BYTES / 4) {
                    alarm.checkIn(0);
                }
            }
        }
        if (result != null && !watchers.isEmpty()) {
            TaskText found = textOf(run);
            watchers.forEach(watcher -> watcher.accept(result, found));
        }
        return result;
    }

    private TaskText textOf(ActiveRun run) {
        return Objects.requireNonNullElse(
                TaskText.forHistory(run.name(), run.job().data(), registry.keepsArguments(run.name())), TaskText.NONE);
    }

    /** See {@link JobRegistry#watchEnds}. */
    Disposable watchEnds(BiConsumer<JobRun, TaskText> watcher) {
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    private void grow(Ended added) {
        bytes += added.size();
        while (bytes > MAX_BYTES) {
            bytes -= ended.removeFirst().size();
        }
    }

    /** In a test that controls the time, only reads cause reports: a year would have millions. */
    private void reportLater() {
        if (time.uncontrolled() == time) {
            alarm.checkIn(INTERVAL_NANOS);
        }
    }

    /** Triggers were claimed ahead for short runs, or before the pool got busy. Another instance may be able to start them. */
    private void handBackExcess() {
        Instant limit = time.now().minusNanos(INTERVAL_NANOS);
        active.stream()
                .collect(Collectors.groupingBy(ActiveRun::method))
                .forEach((method, runs) -> runs.stream()
                        .filter(run -> run.hasWaitedSince(limit))
                        .sorted(Comparator.comparing(ActiveRun::dueTime).reversed())
                        .limit(Math.max(0, runs.size() - registry.roomFor(method)))
                        .forEach(ActiveRun::handBack));
    }

    private void ring() {
        handBackExcess();
        if (!isReporting.getAndSet(true)) {
            report().doOnTerminate(() -> {
                        isReporting.set(false);
                        if (!isIdle()) {
                            reportLater();
                        }
                    })
                    .subscribe();
        }
    }

    private synchronized boolean isIdle() {
        return active.isEmpty() && ended.isEmpty() && RunReport.Active.NONE.equals(reported);
    }

    /** Never fails, and goes on if its caller does not wait. */
    Mono<Void> report() {
        Mono<Void> send = Mono.defer(() -> {
            if (isIdle()) {
                return Mono.empty();
            }
            RunReport report = next();
            return registry.control(ControlCall.REPORT, report)
                    .doOnNext(this::stop)
                    .doOnError(error -> failed(report, error))
                    .then();
        });
        return reports.run(0, send).onErrorComplete().cache();
    }

    private synchronized RunReport next() {
        Map<String, JobRun> running = new HashMap<>();
        Map<String, Integer> waiting = new HashMap<>();
        Map<String, TaskText> ofRunning = new HashMap<>();
        long textRoom = MAX_RUNNING_TEXTS;
        long maxLogSize = MAX_RUNNING_LOGS / Math.max(1, active.size());
        for (ActiveRun run : active) {
            JobRun snapshot = run.snapshot(instance.get(), maxLogSize);
            if (snapshot == null) {
                waiting.merge(run.method(), 1, Integer::sum);
            } else if (running.size() < MAX_RUNNING) {
                String trigger = Objects.requireNonNull(run.triggerId());
                running.put(trigger, snapshot);
                if (run.canBeFollowed()) {
                    TaskText text = textOf(run);
                    textRoom -= text.size();
                    ofRunning.put(trigger, textRoom < 0 ? TaskText.NONE : text);
                }
            }
        }
        RunReport.Active current = new RunReport.Active(running, waiting, ofRunning);
        Instant now = time.now();
        boolean isKnown = current.equals(reported)
                && (active.isEmpty()
                        || Duration.between(reportedAt, now).abs().compareTo(RunReport.RENEWAL_INTERVAL) < 0);
        Map<String, TaskText> texts = new HashMap<>();
        for (Ended each : ended) {
            TaskText text = each.text();
            if (text != null) {
                texts.put(each.run().id(), text);
            }
        }
        RunReport report = new RunReport(
                id,
                isKnown ? null : current,
                ended.stream().map(Ended::run).toList(),
                texts,
                registry.history(),
                isFirst);
        reported = current;
        reportedAt = isKnown ? reportedAt : now;
        isFirst = false;
        ended.clear();
        bytes = 0;
        return report;
    }

    private void stop(String[] triggers) {
        Set<String> cancelled = new HashSet<>(Arrays.asList(triggers));
        active.stream().filter(run -> cancelled.contains(run.triggerId())).forEach(ActiveRun::cancel);
    }

    private synchronized void failed(RunReport report, Throwable error) {
        reported = null;
        for (int i = report.ended().size() - 1; i >= 0; i--) {
            JobRun run = report.ended().get(i);
            ended.addFirst(new Ended(run, report.texts().get(run.id())));
            grow(ended.getFirst());
        }
        reportLater();
        if (warnings.tryAcquire()) {
            LOG.warn("The runs of jobs cannot be added to their history yet, retrying: {}", ErrorMessages.of(error));
        }
    }

    void handBackWaiting() {
        active.forEach(ActiveRun::handBack);
    }

    /** Forgets the runs of a test. */
    Mono<Void> reset() {
        return reports.run(0, Mono.fromRunnable(() -> {
            active.forEach(ActiveRun::cancel);
            synchronized (this) {
                active.clear();
                ended.clear();
                bytes = 0;
                reported = RunReport.Active.NONE;
            }
        }));
    }

    void close() {
        alarm.close();
    }
}
