package dev.inlay.internal.job.scheduler;

import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.JobTimes;
import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.trigger.JobCreation;
import dev.inlay.internal.job.trigger.Limit;
import dev.inlay.internal.job.trigger.TriggerDelivery;
import dev.inlay.internal.job.trigger.TriggerListener;
import dev.inlay.internal.job.trigger.TriggerLoop;
import dev.inlay.internal.job.trigger.TriggerSubscription;
import dev.inlay.internal.schedule.JobHandlers;
import dev.inlay.protocol.internal.scheduler.ScheduleJobRequest;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import reactor.core.publisher.Mono;

/** A {@link TriggerLoop} that delivers to the handlers of its own process. Thread-safe. */
public class EmbeddedTriggers {

    /** Of each target without a method, so that a backlog of one actor type delays neither the others nor the jobs. */
    private static final int MAX_RUNNING = 1000;

    /** The runtime observes the deliveries themselves. */
    private record Failures(JobHandlers handlers) implements TriggerListener {

        @Override
        public void usedUp(Trigger trigger) {
            handlers.triggerFailed(
                    JobKeys.jobKey(trigger.job().getName(), trigger.job().getMetadata()));
        }

        @Override
        public void finished(TriggerDelivery delivery, boolean succeeded, Duration latency) {}

        @Override
        public void undelivered(QueueTarget target) {}

        @Override
        public void throttled(QueueTarget target, String concurrencyKey) {}
    }

    private final TriggerLoop loop;
    private final TriggerLoop.Connection connection;
    private final JobCreation creation;
    private final TimeSource time;

    /**
     * @param zone the time zone of schedules that do not name one
     * @param maxBytes the memory for the data of the triggers in progress, and again for the claimed ones without their data
     */
    public EmbeddedTriggers(JobStore store, JobHandlers handlers, ZoneId zone, long maxBytes, TimeSource time) {
        JobTimes times = new JobTimes(zone);
        this.loop = new TriggerLoop(
                store, times, new Failures(handlers), maxBytes, maxBytes, time.detachedScheduler(), time);
        this.connection = new EmbeddedOutlet(handlers, maxBytes, time).connect(loop);
        this.creation = new JobCreation(store, loop, times, time);
        this.time = time;
    }

    protected final TriggerLoop loop() {
        return loop;
    }

    /** Claims due jobs from now on. */
    protected void start() {
        loop.start();
    }

    /** Triggers for other targets are parked. */
    final void accept(Set<QueueTarget> targets, QueueTarget.Application appTarget, List<MethodOffer> methods) {
        List<Limit> limits = targets.stream()
                .map(target -> new Limit(target, "", MAX_RUNNING, false))
                .toList();
        connection.change(new TriggerSubscription(targets, limits).withMethods(appTarget, methods));
    }

    /** See {@link JobCreation#create(String, ScheduleJobRequest)}. */
    protected Mono<Boolean> create(String key, ScheduleJobRequest request) {
        return creation.create(key, request);
    }

    /** Records the results of the triggers that end in time. */
    protected Mono<Void> stop(Duration timeout) {
        return loop.stop()
                .timeout(timeout, Mono.empty(), time.uncontrolled().scheduler())
                .then(Mono.fromRunnable(loop::close));
    }
}
