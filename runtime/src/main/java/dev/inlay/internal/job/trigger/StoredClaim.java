package dev.inlay.internal.job.trigger;

import dev.inlay.internal.call.RunAbortedException;
import dev.inlay.internal.job.model.JobTimes;
import dev.inlay.internal.job.model.TaskTable;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import reactor.core.publisher.Mono;

/** The claim of a trigger in a store that this instance shares with other replicas. Thread-safe. */
final class StoredClaim implements TriggerClaim {

    /** While the store is down, nobody takes over, so a run goes on without an answer. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(2);

    private final TriggerDelivery delivery;
    private final ReplicaLease lease;
    private final JobStore store;
    private final JobTimes times;
    private final TimeSource time;

    /** Whether a transaction has changed the row. Its commit may have taken effect even if it has failed. */
    private volatile boolean mayBeCompleted;

    private volatile boolean isCompleted;

    StoredClaim(TriggerDelivery delivery, ReplicaLease lease, JobStore store, JobTimes times, TimeSource time) {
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
        NextAttempt next = !trigger.isRepeating()
                ? null
                : times.after(trigger, TriggerOutcome.SUCCEEDED, delivery.began(), time.now())
                        .next();
        // Under snapshot isolation, a change of a row that a deployment has replaced would roll the transaction back.
        Mono<Boolean> mayBeStored = trigger.isRepeating()
                ? transaction.await(isStored(trigger)
                        .timeout(CHECK_TIMEOUT, time.uncontrolled().scheduler())
                        .onErrorReturn(true))
                : Mono.just(true);
        return mayBeStored
                .flatMap(isStored ->
                        isStored ? store.finishIn(transaction, lease.run(), trigger, next) : Mono.just(false))
                .flatMap(wasClaimed -> {
                    if (!wasClaimed) {
                        return transaction
                                .await(require(wasDeletedOrReplaced(trigger)))
                                .then(Mono.empty());
                    }
                    mayBeCompleted = true;
                    return Mono.<Runnable>just(() -> isCompleted = true);
                });
    }

    private Mono<Boolean> isStored(Trigger trigger) {
        return store.find(trigger.key())
                .filter(stored -> stored.trigger().generation() == trigger.generation())
                .hasElement();
    }

    /**
     * A run goes on if its job is deleted or replaced. No other replica can have ended the job while this one is registered, but this run
     * can, if advice retries its method.
     */
    private Mono<Boolean> wasDeletedOrReplaced(Trigger trigger) {
        return mayBeCompleted
                ? Mono.just(false)
                : isStored(trigger).flatMap(isStored -> isStored ? Mono.just(false) : store.isRegistered(lease.run()));
    }

    private static Mono<Void> require(Mono<Boolean> isValid) {
        return isValid.flatMap(valid -> valid ? Mono.empty() : Mono.error(RunAbortedException.lostClaim()));
    }

    @Override
    public boolean isCompleted() {
        return isCompleted;
    }
}
