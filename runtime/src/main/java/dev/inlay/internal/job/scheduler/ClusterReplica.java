package dev.inlay.internal.job.scheduler;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.trigger.ReplicaRegistration;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.schedule.JobHandlers;
import dev.inlay.protocol.internal.scheduler.ScheduleJobRequest;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.ZoneId;
import org.slf4j.event.Level;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The triggers of an instance in a cluster, which is registered as a replica while it runs. Thread-safe. */
final class ClusterReplica extends EmbeddedTriggers {

    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration TRIM_INTERVAL = Duration.ofMinutes(1);

    private final JobStore store;
    private final AppIdentity app;
    private final Duration lease;
    private final TimeSource time;
    private final ReplicaRegistration membership;
    private final Disposable.Swap trims = Disposables.swap();
    private volatile boolean isRunning;
    private volatile String problem = "";

    ClusterReplica(JobStore store, AppIdentity app, JobHandlers handlers, Duration lease, TimeSource time) {
        super(store, handlers, ZoneId.systemDefault(), Runtime.getRuntime().maxMemory() / 32, time);
        this.store = store;
        this.app = app;
        this.lease = lease;
        this.time = time;
        this.membership = new ReplicaRegistration(
                store,
                loop(),
                RandomIds.uuid(),
                "",
                new ReplicaRegistration.Availability(() -> problem = "", reason -> problem = reason),
                // Nobody else has this id.
                () -> {},
                time.uncontrolled());
    }

    void logRegistrationAt(Level level) {
        membership.logRegistrationAt(level);
    }

    /** Registers, and claims due jobs from then on. */
    @Override
    protected void start() {
        isRunning = true;
        membership.start(lease);
        String failed = JobKeys.failedOf(app.namespaceOrDefault(), app.appId());
        trims.update(Flux.interval(lease, TRIM_INTERVAL, time.uncontrolled().scheduler())
                .onBackpressureDrop()
                .concatMap(
                        tick -> store.failedTriggers()
                                .trim(failed, time.now())
                                .then(store.documents().expire(time.now()).onErrorComplete()),
                        0)
                .subscribe());
    }

    /** Waits for the registration. */
    @Override
    protected Mono<Boolean> create(String key, ScheduleJobRequest request) {
        return isRunning
                ? membership.addresses().next().then(super.create(key, request))
                : Mono.error(new JobSchedulerException(Reason.UNAVAILABLE, "the instance is shutting down", null));
    }

    void recoverClaims() {
        loop().recoverClaims();
    }

    /** Why the database cannot be used; empty if that is not known. */
    String problem() {
        return problem;
    }

    /** Returns the triggers that do not end in time. */
    @Override
    protected Mono<Void> stop(Duration timeout) {
        isRunning = false;
        return super.stop(timeout)
                .then(Mono.fromRunnable(() -> {
                    trims.dispose();
                    membership.stop();
                }))
                .then(Mono.defer(store::leave)
                        .timeout(LEAVE_TIMEOUT, time.uncontrolled().scheduler()));
    }
}
