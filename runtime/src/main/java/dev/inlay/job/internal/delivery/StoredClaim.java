package dev.inlay.job.internal.delivery;

import dev.inlay.internal.call.RunAbortedException;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.schedule.Outcome;
import dev.inlay.job.internal.TaskTable;
import dev.inlay.job.internal.store.JobStore;
import dev.inlay.job.internal.trigger.JobTimes;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import reactor.core.publisher.Mono;

/** The claim of a trigger in a store that this instance shares with other replicas. Thread-safe. */
final class StoredClaim implements TriggerClaim {

    /** While the store is down, nobody takes over, so a run goes on without an answer. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(2);

    private final Delivery delivery;
    private final ReplicaLease lease;
    private final JobStore store;
    private final JobTimes times;
    private final TimeSource time;
    private volatile boolean isCompleted;

    StoredClaim(Delivery delivery, ReplicaLease lease, JobStore store, JobTimes times, TimeSource time) {
        this.delivery = delivery;
        this.lease = lease;
        this.store = store;
        this.times = times;
        this.time = time;
    }

    @Override
    public Mono<Void> lost() {
        return lease.lost();
    }

    @Override
    public boolean isInDoubt() {
        return lease.isInDoubt();
    }

    @Override
    public Mono<Void> check() {
        return require(store.isRegistered(lease.run())
                .timeout(CHECK_TIMEOUT, time.uncontrolled().scheduler())
                .onErrorComplete());
    }

    @Override
    public Mono<Runnable> completeIn(TaskTable.Caller transaction) {
        Trigger trigger = delivery.trigger();
        NextAttempt next = times.after(trigger, Outcome.SUCCEEDED, delivery.began(), time.now())
                .next();
        return store.finishIn(transaction, lease.run(), trigger, next)
                .flatMap(wasClaimed -> wasClaimed
                        ? Mono.<Runnable>just(() -> isCompleted = true)
                        : transaction
                                .await(require(wasDeletedOrReplaced(trigger)))
                                .then(Mono.empty()));
    }

    /** A run goes on if its job is deleted or replaced. No other replica can have ended the job while this one is registered. */
    private Mono<Boolean> wasDeletedOrReplaced(Trigger trigger) {
        return store.find(trigger.key())
                .filter(stored -> stored.trigger().generation() == trigger.generation())
                .map(inAnotherQueue -> false)
                .switchIfEmpty(store.isRegistered(lease.run()));
    }

    private static Mono<Void> require(Mono<Boolean> isValid) {
        return isValid.flatMap(valid -> valid ? Mono.empty() : Mono.error(RunAbortedException.lostClaim()));
    }

    @Override
    public boolean isCompleted() {
        return isCompleted;
    }
}
