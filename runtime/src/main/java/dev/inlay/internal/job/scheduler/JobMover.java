package dev.inlay.internal.job.scheduler;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.job.model.JobSource;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Decides which jobs move to the scheduler of this instance, by the {@link JobRecord}.
 *
 * <p>Invariant: an instance adds itself to the record in the same write in which it looks for others. So of two that start with
 * different schedulers, at most one takes jobs, and none is deleted on both sides. An application without jobs has no record.
 * Thread-safe.
 */
public final class JobMover {

    private static final Logger LOG = LoggerFactory.getLogger(JobMover.class);
    private static final String STORE = "the state store";

    private final JobRecordStore records;
    private final JobScheduler target;
    private final @Nullable SchedulerLocation own;
    private final JobSource stored;
    private final Function<String, JobSource> files;
    private final @Nullable FormerCluster former;
    private final TimeSource time;
    private final Mono<JobUser> self;
    private final AtomicBoolean hasLoggedWait = new AtomicBoolean();
    private volatile boolean mayBeRegistered;
    private volatile boolean isRegistered;
    private volatile boolean hasLeft;
    private volatile @Nullable String epoch;

    /**
     * @param own where the target is; null if it is in this process
     * @param stored the jobs in the state store
     * @param files returns the jobs in a database of {@code inlay run}
     * @param former null unless the application leaves a cluster
     */
    public JobMover(
            AppIdentity app,
            ActorStore store,
            JobScheduler target,
            @Nullable SchedulerLocation own,
            JobSource stored,
            Function<String, JobSource> files,
            @Nullable FormerCluster former,
            TimeSource time) {
        this.records = new JobRecordStore(store, app);
        this.target = target;
        this.own = own;
        this.stored = stored;
        this.files = files;
        this.former = former;
        this.time = time;
        this.self = Mono.fromSupplier(() -> JobUser.current(own == null))
                .subscribeOn(Schedulers.boundedElastic())
                .cache();
    }

    /** Whether jobs can outlast this process in its state store, or come from a cluster. Otherwise there is nothing to do. */
    boolean isEnabled() {
        return former != null || records.isDurable();
    }

    /** See {@link JobRecord#epoch}; null while that is not known. */
    @Nullable String epoch() {
        return epoch;
    }

    /** Moves what can be moved now. Returns false if other instances still use some jobs, so that it is to be called again. */
    Mono<Boolean> move() {
        return (former == null ? Mono.just(true) : moveFrom(former))
                .flatMap(isDone -> records.isDurable()
                        ? moveByRecord().map(isAlsoDone -> isDone && isAlsoDone)
                        : Mono.just(isDone));
    }

    /** Needs no record: the member list says who uses the jobs. */
    private Mono<Boolean> moveFrom(FormerCluster cluster) {
        String origin = cluster.location().describe();
        return cluster.isInUse().timeout(JobTransfer.TIMEOUT, time.scheduler()).flatMap(isInUse -> {
            if (!isInUse) {
                return JobTransfer.run(cluster.jobs(), origin, target, time).thenReturn(true);
            }
            if (!hasLoggedWait.getAndSet(true)) {
                LOG.info(
                        "The jobs and reminders in {} move here when the application's last member has stopped",
                        origin);
            }
            return Mono.just(false);
        });
    }

    private Mono<Boolean> moveByRecord() {
        Mono<Boolean> isInUse = records.read().hasElement().flatMap(exists -> exists ? Mono.just(true) : hasJobs());
        return isInUse.filter(Boolean::booleanValue)
                .flatMap(used -> register())
                .timeout(JobTransfer.TIMEOUT, time.scheduler())
                .zipWith(Mono.defer(() -> self))
                .flatMap(state -> moveFor(state.getT1(), state.getT2()))
                .switchIfEmpty(Mono.fromSupplier(() -> {
                    epoch = "";
                    return true;
                }));
    }

    /** An earlier release has written no record. */
    private Mono<Boolean> hasJobs() {
        String file = own == null ? null : own.file();
        Mono<Boolean> inFile = file == null
                ? Mono.just(false)
                : Mono.defer(() -> files.apply(file).hasJobs()).onErrorReturn(UnreadableSourceException.class, false);
        return stored.hasJobs().flatMap(found -> found ? Mono.just(true) : inFile);
    }

    /** Records that this instance has jobs, unless that has been done. */
    Mono<Void> recordUse() {
        return Mono.defer(() ->
                isRegistered || !records.isDurable() ? Mono.empty() : register().then());
    }

    private Mono<JobRecord> register() {
        return self.flatMap(user -> update(record -> registered(record, user)))
                .doOnSuccess(done -> isRegistered = true);
    }

    private JobRecord registered(JobRecord record, JobUser user) {
        JobRecord running = record.without(other -> !other.equals(user) && other.hasEnded(user));
        JobRecord located = running.scheduler() == null ? running.withScheduler(own) : running;
        // No instance takes jobs from other services, so their many users are not listed.
        if (hasLeft || (own != null && own.file() == null)) {
            return located;
        }
        mayBeRegistered = true;
        return located.with(user);
    }

    private Mono<JobRecord> update(UnaryOperator<JobRecord> change) {
        return records.update(change).doOnNext(record -> epoch = record.epoch());
    }

    private Mono<Boolean> moveFor(JobRecord record, JobUser user) {
        Mono<Boolean> fromStore = own == null
                ? Mono.just(true)
                : unlessUsed(record.otherUser(user, true), STORE, JobTransfer.run(stored, STORE, target, time));
        SchedulerLocation previous = record.scheduler();
        if (previous == null || (own != null && own.mayBeSameAs(previous))) {
            return fromStore;
        }
        if (former != null && previous.equals(former.location())) {
            // The record names the cluster until it is empty, for the warning of a start without it.
            return former.jobs()
                    .hasJobs()
                    .filter(hasJobs -> !hasJobs)
                    .flatMap(empty ->
                            update(latest -> previous.equals(latest.scheduler()) ? latest.withScheduler(own) : latest))
                    .then(fromStore);
        }
        Optional<JobUser> other = record.otherUser(user, false);
        return unlessUsed(other, previous.describe(), Mono.defer(() -> takeOver(previous, user)))
                .flatMap(isDone -> fromStore.map(isAlsoDone -> isDone && isAlsoDone));
    }

    private Mono<Boolean> unlessUsed(Optional<JobUser> other, String origin, Mono<?> move) {
        if (other.isEmpty()) {
            return move.thenReturn(true);
        }
        if (!hasLoggedWait.getAndSet(true)) {
            LOG.warn(
                    "The jobs and reminders in {} stay there while {} uses them. They move here when it has stopped"
                            + " (if it was killed on another machine: start and stop it once more)",
                    origin,
                    other.get().describe());
        }
        return Mono.just(false);
    }

    private Mono<JobRecord> takeOver(SchedulerLocation previous, JobUser user) {
        String file = previous.file();
        if (previous.inCluster()) {
            return leaveBehind(
                    previous,
                    "they move only if the instance keeps that property, and has a scheduler or inlay.cluster.member=false");
        }
        // Another service might use this very file, and would lose each job that it "already has".
        if (file == null || (own != null && !own.inCluster())) {
            return leaveBehind(
                    previous,
                    "they move only between the state store and a scheduler, and back only from that of inlay run");
        }
        return JobTransfer.run(files.apply(file), previous.describe(), target, time)
                .filter(Boolean::booleanValue)
                .flatMap(isEmpty -> update(
                        record -> record.otherUser(user, false).isPresent() ? record : record.withScheduler(own)))
                .onErrorResume(
                        UnreadableSourceException.class, error -> leaveBehind(previous, ErrorMessages.of(error)));
    }

    private Mono<JobRecord> leaveBehind(SchedulerLocation previous, String reason) {
        LOG.warn(
                "Jobs and reminders in {} are not moved here and not triggered: {}. Declared reminders are created again when their"
                        + " actors are next activated (cure for the others: schedule them again, or start with that scheduler)",
                previous.describe(),
                reason);
        String next = UUID.randomUUID().toString();
        return update(record ->
                previous.equals(record.scheduler()) ? record.withScheduler(own).withEpoch(next) : record);
    }

    /** Lets others take the jobs. */
    Mono<Void> leave() {
        return Mono.defer(() -> {
            hasLeft = true;
            return mayBeRegistered
                    ? self.flatMap(user -> records.update(record -> record.without(user::equals)))
                            .then()
                    : Mono.empty();
        });
    }
}
