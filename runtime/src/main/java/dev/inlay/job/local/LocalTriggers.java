package dev.inlay.job.local;

import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.schedule.DeclineTimeout;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.schedule.Outcome;
import dev.inlay.internal.schedule.Throttle;
import dev.inlay.internal.schedule.TriggerLog;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.job.local.JobTable.Entry;
import dev.inlay.scheduler.DueJob;
import dev.inlay.scheduler.Job;
import dev.inlay.scheduler.JobHandlers;
import dev.inlay.scheduler.JobKey;
import dev.inlay.time.Durations;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/**
 * Triggers the jobs of a table when they are due, and records what follows. There is one timer, for the job that is due next.
 * Thread-safe; the table is the lock, and no handler is called while it is held.
 */
final class LocalTriggers {

    private static final Logger LOG = LoggerFactory.getLogger(LocalJobScheduler.class);

    /** Limits the load after a pause, when many jobs are due at once. */
    private static final int MAX_IN_PROGRESS = 1000;

    /** The timer ends at least this often, since timers do not notice that the clock was changed or the machine slept. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(30);

    private final JobTable table;
    private final JobHandlers handlers;
    private final LatestWrites<JobKey> writes;
    private final KeptTriggers kept;
    private final TriggerRule rule;
    private final long maxBytes;
    private final TimeSource time;
    private final long maxDelayNanos;
    private final TriggerLog log;
    private final Throttle throttle = new Throttle();
    private final DeclineTimeout declines = new DeclineTimeout();
    private final Disposable.Swap timer = Disposables.swap();
    private final AtomicBoolean isStorageFailing = new AtomicBoolean();

    private @Nullable Instant timerTime;
    private int inProgress;
    private long bytesInProgress;

    /** @param maxBytes only small triggers start while those in progress have this size */
    LocalTriggers(
            JobTable table,
            JobHandlers handlers,
            LatestWrites<JobKey> writes,
            KeptTriggers kept,
            TriggerRule rule,
            long maxBytes,
            TimeSource time) {
        this.table = table;
        this.handlers = handlers;
        this.writes = writes;
        this.kept = kept;
        this.rule = rule;
        this.maxBytes = maxBytes;
        this.time = time;
        // The clock of a test does not jump, and a year would be a million timers.
        this.maxDelayNanos = time.uncontrolled() == time ? MAX_DELAY.toNanos() : Long.MAX_VALUE;
        this.log = new TriggerLog(time);
    }

    /** Lets a stored job wait for its time, unless it was replaced or deleted meanwhile. */
    void await(@Nullable Entry entry) {
        synchronized (table) {
            if (entry != null && table.contains(entry)) {
                table.await(entry);
                setTimer();
            }
        }
    }

    /** Must be called after each change of the earliest time. */
    void setTimer() {
        synchronized (table) {
            Entry first = nextWithRoom();
            if (first == null || timer.isDisposed()) {
                return;
            }
            Instant next = first.at();
            Instant now = time.now();
            if (!throttle.allows(now) && next.isBefore(throttle.resumesAt())) {
                next = throttle.resumesAt();
            }
            if (!next.equals(timerTime)) {
                timerTime = next;
                // Never zero, so that no scheduler runs the task at once, while the lock is held.
                long nanos = Math.max(1, Math.min(maxDelayNanos, Durations.nanosUntil(now, next)));
                timer.update(time.detachedScheduler().schedule(this::triggerDue, nanos, TimeUnit.NANOSECONDS));
            }
        }
    }

    /** The next call of {@link #setTimer} sets one, even for the same time. */
    void forgetTimer() {
        synchronized (table) {
            timerTime = null;
        }
    }

    /** Small triggers are limited only by their number, so that a large one that is stuck does not stop them. */
    private @Nullable Entry nextWithRoom() {
        return inProgress < MAX_IN_PROGRESS ? table.first(bytesInProgress >= maxBytes) : null;
    }

    private void triggerDue() {
        List<Entry> due = new ArrayList<>();
        Instant now = time.now();
        synchronized (table) {
            timerTime = null;
            for (Entry entry = nextWithRoom();
                    entry != null && throttle.allows(now) && !entry.at().isAfter(now);
                    entry = nextWithRoom()) {
                table.take(entry);
                due.add(entry);
                throttle.started(now);
                inProgress++;
                bytesInProgress += entry.bytes();
            }
            setTimer();
        }
        due.forEach(entry -> trigger(entry, now));
    }

    private void trigger(Entry entry, Instant begin) {
        Job job = entry.job().job();
        handlers.trigger(new DueJob(job.key(), job.data(), entry.retryOf() != null))
                .subscribe(
                        accepted -> {
                            if (accepted) {
                                ended(entry, Outcome.SUCCEEDED, begin);
                            } else {
                                park(entry);
                            }
                        },
                        error -> ended(entry, outcome(entry, error), begin));
    }

    private Outcome outcome(Entry entry, Throwable error) {
        Object job = Objects.requireNonNullElse(entry.retryOf(), entry.key());
        synchronized (table) {
            return declines.apply(job, entry.progress().progress(), Outcome.of(error), time.now());
        }
    }

    private void park(Entry entry) {
        synchronized (table) {
            if (table.contains(entry)) {
                table.park(entry);
                if (handlers.accepts(entry.key().target())) {
                    table.unpark();
                }
            }
            release(entry);
        }
    }

    private void release(Entry entry) {
        synchronized (table) {
            inProgress--;
            bytesInProgress -= entry.bytes();
            setTimer();
        }
    }

    private void ended(Entry entry, Outcome outcome, Instant begin) {
        Instant now = time.now();
        StoredJob triggered = entry.job();
        TriggerRule.Step step = rule.after(triggered.job(), entry.progress().progress(), outcome, begin, now);
        NextAttempt next = step.next();
        synchronized (table) {
            throttle.ended(outcome, now);
            if (!table.contains(entry)) {
                release(entry);
                return;
            }
            if (next == null) {
                table.remove(entry);
            } else {
                table.update(entry, JobProgress.of(triggered.job(), next));
            }
        }
        String fault = step.fault();
        if (fault != null) {
            TriggerLog.suspended(TriggerLog.nameOf(entry.key()), fault);
        }
        Mono<Void> recorded;
        if (!outcome.isAttempt()) {
            log.undelivered(entry.key(), outcome);
            recorded = Mono.empty();
        } else {
            recorded = store(entry, triggered, step, outcome, now)
                    .doOnSuccess(stored -> isStorageFailing.set(false))
                    .doOnError(this::storingFailed)
                    .onErrorComplete();
        }
        recorded.subscribe(null, null, () -> {
            release(entry);
            await(entry);
        });
    }

    private Mono<Void> store(Entry entry, StoredJob triggered, TriggerRule.Step step, Outcome outcome, Instant now) {
        String retryOf = entry.retryOf();
        Mono<Void> progress = retryOf == null ? writes.write(entry.key()) : Mono.empty();
        if (!step.isUsedUp()) {
            return retryOf != null && step.next() == null ? kept.succeeded(retryOf) : progress;
        }
        TriggerLog.usedUp(TriggerLog.nameOf(entry.key()), outcome);
        StoredJob failed = new StoredJob(
                triggered.job(), triggered.created(), triggered.due(), triggered.triggered(), triggered.attempts() + 1);
        String id = retryOf == null ? KeptTrigger.idOf(failed) : retryOf;
        // In this order, a crash in between repeats the trigger instead of losing it.
        return kept.keep(new KeptTrigger(id, failed, now, outcome.reason(), false), retryOf != null)
                .then(progress);
    }

    /** Logs the first failure until the next success. */
    private void storingFailed(Throwable error) {
        if (!isStorageFailing.getAndSet(true)) {
            LOG.warn(
                    "The progress of jobs cannot be stored, so their last triggers may be repeated after a restart: {}",
                    ErrorMessages.of(error));
        }
    }

    void close() {
        timer.dispose();
    }
}
