package dev.inlay.internal.job.scheduler;

import com.google.protobuf.Any;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.model.TriggerAttempt;
import dev.inlay.internal.job.trigger.Outlet;
import dev.inlay.internal.job.trigger.TriggerClaim;
import dev.inlay.internal.job.trigger.TriggerDelivery;
import dev.inlay.internal.job.trigger.TriggerLoop;
import dev.inlay.internal.job.trigger.TriggerSubscription;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobHandlers;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.TriggerLog;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Delivers the triggers that this instance has claimed to its own handlers. Thread-safe. */
final class EmbeddedOutlet implements Outlet {

    /** Triggers with so little data are limited only by their number, so that a large one that is stuck does not stop them. */
    private static final int SMALL = 2 << 10;

    private final JobHandlers handlers;
    private final long maxBytes;
    private final TimeSource time;
    private final TriggerLog log;

    private final AtomicLong bytes = new AtomicLong();
    private volatile TriggerLoop.@Nullable Connection connection;

    /** @param maxBytes only small triggers are loaded while the data of those in progress have this size */
    EmbeddedOutlet(JobHandlers handlers, long maxBytes, TimeSource time) {
        this.handlers = handlers;
        this.maxBytes = maxBytes;
        this.time = time;
        this.log = new TriggerLog(time);
    }

    /** Accepts nothing yet. */
    TriggerLoop.Connection connect(TriggerLoop triggers) {
        TriggerLoop.Connection opened = triggers.connect(new TriggerSubscription(Set.of(), List.of()), this);
        connection = opened;
        return opened;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public boolean hasRoomFor(Trigger trigger) {
        return trigger.dataBytes() <= SMALL || bytes.get() < maxBytes;
    }

    @Override
    public void send(TriggerDelivery delivery, Any data) {
        Trigger trigger = delivery.trigger();
        JobKey key = JobKeys.jobKey(trigger.job().getName(), trigger.job().getMetadata());

        TriggerClaim claim = Objects.requireNonNull(connection).claimOf(delivery);
        bytes.addAndGet(trigger.dataBytes());
        handlers.trigger(new DueJob(key, JobMessages.data(data), JobKeys.isFailed(trigger.key())))
                .contextWrite(context -> key.target() instanceof JobTarget.Actor
                        ? context
                        : context.put(TriggerAttempt.class, trigger.attempt()).put(TriggerClaim.class, claim))
                .subscribeOn(time.detachedScheduler())
                .map(accepted ->
                        accepted ? TriggerOutcome.SUCCEEDED : TriggerOutcome.undelivered("the instance is stopping"))
                .onErrorResume(error -> Mono.just(failed(key, TriggerOutcome.of(error))))
                .subscribe(outcome -> ended(delivery, claim.isCompleted() ? TriggerOutcome.COMMITTED : outcome));
    }

    private TriggerOutcome failed(JobKey key, TriggerOutcome outcome) {
        if (!outcome.isAttempt()) {
            log.undelivered(key, outcome);
        }
        // A reminder goes to the host of its actor, whichever instance claims it.
        if (outcome.kind() == TriggerOutcome.Kind.DECLINED && !(key.target() instanceof JobTarget.Actor)) {
            Objects.requireNonNull(connection).yieldToOtherReplicas();
        }
        return outcome;
    }

    private void ended(TriggerDelivery delivery, TriggerOutcome outcome) {

        bytes.addAndGet(-delivery.trigger().dataBytes());
        TriggerLoop.Connection current = Objects.requireNonNull(connection);
        current.finish(delivery.id(), outcome);
        current.ready();
    }

    @Override
    public void close() {}
}
