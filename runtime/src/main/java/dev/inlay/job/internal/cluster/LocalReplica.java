package dev.inlay.job.internal.cluster;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.schedule.Retention;
import dev.inlay.job.internal.delivery.Delivery;
import dev.inlay.job.internal.delivery.JobCreation;
import dev.inlay.job.internal.delivery.Subscription;
import dev.inlay.job.internal.delivery.TriggerListener;
import dev.inlay.job.internal.delivery.TriggerLoop;
import dev.inlay.job.internal.replica.Membership;
import dev.inlay.job.internal.store.JobStore;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.internal.trigger.JobTimes;
import dev.inlay.message.RandomIds;
import dev.inlay.protocol.internal.scheduler.ScheduleJobRequest;
import dev.inlay.scheduler.JobHandlers;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The replica of a scheduler that runs in an instance of the application, and triggers jobs only there. Thread-safe. */
final class LocalReplica {

    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration TRIM_INTERVAL = Duration.ofHours(1);

    /** The runtime observes the deliveries themselves. */
    private static final TriggerListener NO_METRICS = new TriggerListener() {
        @Override
        public void finished(Delivery delivery, boolean succeeded, Duration latency) {}

        @Override
        public void undelivered(String target) {}

        @Override
        public void throttled(String target, String concurrencyKey) {}
    };

    private final JobStore store;
    private final TimeSource time;
    private final TriggerLoop triggers;
    private final TriggerLoop.Connection connection;
    private final Membership membership;
    private final JobCreation creation;
    private final Disposable trims;
    private volatile String problem = "";

    /** Registers, and claims due jobs from then on. */
    LocalReplica(JobStore store, AppIdentity app, JobHandlers handlers, Duration lease, TimeSource time) {
        long heap = Runtime.getRuntime().maxMemory();
        JobTimes times = new JobTimes(ZoneId.systemDefault());
        this.store = store;
        this.time = time.uncontrolled();
        this.triggers = new TriggerLoop(store, times, NO_METRICS, heap / 32, heap / 32, time.scheduler(), time);
        this.connection = new LocalOutlet(handlers, heap / 32, time).connect(triggers);
        this.creation = new JobCreation(store, triggers, times, time);
        this.membership = new Membership(
                store,
                triggers,
                RandomIds.uuid(),
                "",
                new Membership.Availability(() -> problem = "", reason -> problem = reason),
                // Nobody else has this id.
                () -> {},
                this.time);
        membership.start(lease);
        String failed = JobKeys.failedOf(app.namespaceOrDefault(), app.appId());
        this.trims = Flux.interval(lease, TRIM_INTERVAL, this.time.scheduler())
                .onBackpressureDrop()
                .concatMap(tick -> store.failedTriggers().trim(failed, Retention.PER_APPLICATION, time.now()), 0)
                .subscribe();
    }

    /** Triggers for other targets are left to other instances. */
    void accept(Set<String> targets) {
        connection.change(new Subscription(targets, List.of()));
    }

    /** See {@link JobCreation#create}. Waits for the registration. */
    Mono<Boolean> create(ScheduleJobRequest request) {
        return membership.addresses().next().then(creation.create(request));
    }

    /** Why the database cannot be used; empty if that is not known. */
    String problem() {
        return problem;
    }

    /** Records the triggers that end in time, and returns the others. Never fails. */
    Mono<Void> stop(Duration patience) {
        return triggers.stop()
                .timeout(patience, Mono.empty(), time.scheduler())
                .then(Mono.fromRunnable(() -> {
                    trims.dispose();
                    membership.stop();
                    triggers.close();
                }))
                .then(Mono.defer(store::leave).timeout(LEAVE_TIMEOUT, time.scheduler()))
                .onErrorComplete();
    }
}
