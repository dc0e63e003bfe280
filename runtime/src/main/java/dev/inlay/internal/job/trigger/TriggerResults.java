package dev.inlay.internal.job.trigger;

import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.job.control.Follower;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.JobTimes;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.FailureReport;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.schedule.DeclineTimeout;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.schedule.TriggerLog;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.protocol.internal.scheduler.JobMetadata;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import reactor.core.publisher.Mono;

/** Records what follows a trigger: its retry, the next due time, a failed trigger, or a park. Belongs to the {@link LoopThread}. */
final class TriggerResults {

    private final JobStore store;
    private final JobTimes times;
    private final TriggerListener listener;
    private final LostClaims lostClaims;
    private final NameExclusion names;
    private final ClaimAlarm alarm;
    private final LoopThread thread;
    private final TimeSource time;
    private final Runnable written;
    private final DeclineTimeout declines = new DeclineTimeout();
    private int pendingWrites;

    /** @param written is called after each write */
    TriggerResults(
            JobStore store,
            JobTimes times,
            TriggerListener listener,
            LostClaims lostClaims,
            NameExclusion names,
            ClaimAlarm alarm,
            LoopThread thread,
            TimeSource time,
            Runnable written) {
        this.store = store;
        this.times = times;
        this.listener = listener;
        this.lostClaims = lostClaims;
        this.names = names;
        this.alarm = alarm;
        this.thread = thread;
        this.time = time;
        this.written = written;
    }

    boolean hasPendingWrites() {
        return pendingWrites > 0;
    }

    void finish(TriggerDelivery delivery, TriggerOutcome reported) {
        Instant now = time.now();
        Trigger trigger = delivery.trigger();
        TriggerOutcome outcome = declines.apply(trigger.key(), trigger.progress(), reported, now);
        if (outcome.isAttempt()) {
            listener.finished(delivery, outcome.isDelivered(), Duration.between(delivery.began(), now));
        } else {
            listener.undelivered(trigger.target());
        }
        TriggerRule.Step step = times.after(trigger, outcome, delivery.began(), now);
        String fault = step.fault();
        if (fault != null) {
            TriggerLog.suspended(nameOf(trigger), fault);
        }
        if (step.isUsedUp()) {
            listener.usedUp(trigger);
        }
        NextAttempt next = step.next();
        if (next == null && outcome.kind() == TriggerOutcome.Kind.COMMITTED) {
            // For a repeating job, the write changes no row either, but lets the store and the alarm expect its next
            // due time.
            return;
        }
        if (outcome.task() != null) {
            // A duplicate that ended before isDisplaced has read its row would make the failed task look deleted.
            names.keep(trigger);
        }
        write(
                trigger,
                step.isUsedUp() || outcome.task() != null
                        ? recordFailure(trigger, step, outcome, now)
                        : store.finish(trigger, next),
                () -> {
                    if (next != null) {
                        alarm.wakeAt(next.at());
                    }
                });
    }

    private Mono<Void> recordFailure(Trigger trigger, TriggerRule.Step step, TriggerOutcome outcome, Instant now) {
        String report = Objects.requireNonNullElse(
                outcome.encryptedReport(), new FailureReport(outcome.reason(), outcome.stackTrace()).text());
        TriggerOutcome.FailedTask task = outcome.task();
        Mono<Boolean> inOwnRow = step.isUsedUp()
                ? store.fail(trigger, step.next(), now, report)
                : store.finish(trigger, step.next()).thenReturn(false);
        return inOwnRow.flatMap(isKept -> isKept || task == null
                        ? Mono.just(isKept)
                        : isDisplaced(trigger, task, step.isUsedUp())
                                .delayUntil(isDisplaced -> isDisplaced
                                        ? store.keep(trigger, JobMessages.data(task.data()), now, report)
                                        : Mono.empty()))
                .doOnNext(isKept -> {
                    if (isKept && !step.isUsedUp()) {
                        thread.execute(() -> listener.usedUp(trigger));
                    }
                    if (isKept || step.isUsedUp()) {
                        TriggerLog.usedUp(nameOf(trigger), outcome, isKept);
                    }
                })
                .then();
    }

    /** A duplicate that the instance has seen may have ended by now, and one that it has not seen may have come before the write. */
    private Mono<Boolean> isDisplaced(Trigger trigger, TriggerOutcome.FailedTask task, boolean isUsedUp) {
        if (task.isFollowed()) {
            return Mono.just(true);
        }
        Follower.Query run = Follower.Query.of(
                trigger.name(), trigger.attempt().triggerId(), task.data().value());
        return Follower.inStore(store, trigger.key(), run).map(follower -> follower.displaces(isUsedUp));
    }

    private String nameOf(Trigger trigger) {
        JobMetadata metadata = trigger.job().getMetadata();
        String name = TriggerLog.nameOf(JobKeys.jobKey(trigger.job().getName(), metadata));
        return store.isLocal() ? name : name + " of " + metadata.getNamespace() + "/" + metadata.getAppId();
    }

    void park(Trigger trigger, Runnable parked) {
        if (!trigger.target().isOfMethod()) {
            listener.undelivered(trigger.target());
        }
        write(trigger, store.park(trigger), parked);
    }

    /** Schedules a trigger again that was not delivered. */
    void defer(Trigger trigger, Instant until) {
        write(trigger, store.finish(trigger, new NextAttempt(trigger.progress(), until)), () -> alarm.wakeAt(until));
    }

    /** With retries, because the job would be triggered again if its result were lost. */
    private void write(Trigger trigger, Mono<Void> write, Runnable then) {
        LostClaims.Transit transit = lostClaims.inTransit(trigger);
        pendingWrites++;
        thread.retry(write)
                .subscribe(
                        none -> {},
                        error -> {
                            LoopThread.LOG.error("The result of a trigger could not be stored", error);
                            // The trigger stays in transit until this replica stops: a recurring error would repeat the
                            // job without end.
                            thread.execute(() -> writeEnded(trigger));
                        },
                        () -> thread.execute(() -> {
                            transit.end();
                            if (lostClaims.isUnsettled()) {
                                alarm.wakeNow();
                            }
                            then.run();
                            writeEnded(trigger);
                        }));
    }

    private void writeEnded(Trigger trigger) {
        pendingWrites--;
        names.release(trigger);
        written.run();
    }
}
