package dev.inlay.cluster.internal.move;

import dev.inlay.cluster.internal.ClusterStore;
import dev.inlay.cluster.internal.RunningInstances;
import dev.inlay.cluster.internal.move.MoveComponents.State;
import dev.inlay.cluster.internal.move.MoveRecord.Phase;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentManifest;
import dev.inlay.job.internal.cluster.ClusterJobExport;
import dev.inlay.job.internal.cluster.JobImport;
import dev.inlay.job.internal.move.SchedulerMoves;
import dev.inlay.job.internal.store.JobExport;
import dev.inlay.job.internal.store.JobStore;
import dev.inlay.job.local.LocalJobScheduler;
import dev.inlay.state.StateStore;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * One instance's attempt to copy everything, under the {@link MoveLock}.
 *
 * <p>Invariants: the record says {@link Phase#MOVING} before the first write. The attempt looks for members after that, and a member reads
 * the record after it has joined, so one of the two gives up. Each step can be repeated while the source stays as it is, which its
 * fingerprint shows. Otherwise the copies are deleted first. Events come last, because their copies are never deleted.
 */
final class MoveAttempt {

    private static final Logger LOG = LoggerFactory.getLogger(DataMove.class);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    private final MovePlan plan;
    private final MoveSource source;
    private final AppIdentity app;
    private final ClusterStore cluster;
    private final MoveComponents components;
    private final MoveRecordStore records;
    private final MoveLock lock;
    private final MoveRecord last;
    private final TimeSource time;
    private final RunningInstances running;
    private final MoveCounts counts = new MoveCounts();

    /** @param last what earlier attempts have left */
    MoveAttempt(
            MovePlan plan,
            AppIdentity app,
            ClusterStore cluster,
            MoveComponents components,
            MoveRecordStore records,
            MoveLock lock,
            MoveRecord last,
            TimeSource time) {
        this.plan = plan;
        this.source = plan.source();
        this.app = app;
        this.cluster = cluster;
        this.components = components;
        this.records = records;
        this.lock = lock;
        this.last = last;
        this.time = time;
        this.running = new RunningInstances(app, plan.lease(), time);
    }

    Mono<Void> run() {
        ComponentManifest former = source.state();
        Mono<Void> move = former == null
                ? requireNoFormerMembers()
                        .then(begin())
                        .flatMap(record -> records.write(record.copying(record.fingerprint(), 0)))
                        .flatMap(this::finish)
                : components.withState(plan.state(), target -> moveWithState(former, target));
        return refuseIf(running.hasMembers(cluster), MoveAttempt::membersRun)
                .then(requireClosedFile())
                .then(Mono.using(
                        this::logProgress, logging -> requireUnusedKeptStore().then(move), Disposable::dispose));
    }

    private Mono<Void> moveWithState(ComponentManifest former, State target) {
        StateKeys keys = new StateKeys(app, target.owner());
        return components
                .withState(former, from -> withFormerJobs(from, target, keys))
                // Only now is this process no user of the file.
                .delayUntil(record -> requireClosedFile())
                .flatMap(this::finish)
                // Without the marks, an attempt that resumes would take the cluster's own data for copies.
                .then(new ExistingData(target.store(), keys.marks(), 0)
                        .removeMarks()
                        .onErrorComplete());
    }

    private Mono<MoveRecord> withFormerJobs(State from, State target, StateKeys keys) {
        List<JobExport> jobs = new ArrayList<>();
        jobs.add(Objects.requireNonNull(
                LocalJobScheduler.of(from.ofActors(), app, time).extension(JobExport.class)));
        ComponentManifest formerCluster = source.cluster();
        if (formerCluster == null) {
            return copy(from, target, keys, jobs);
        }
        return components.with(ClusterStore.class, formerCluster, former -> {
            jobs.add(new ClusterJobExport(jobsOf(former), app, time));
            return refuseIf(running.hasMembers(former), this::formerInstanceRuns)
                    .then(copy(from, target, keys, jobs));
        });
    }

    private JobStore jobsOf(ClusterStore store) {
        return store.jobs(app.namespaceOrDefault(), app.appId());
    }

    private Mono<MoveRecord> copy(State from, State target, StateKeys keys, List<JobExport> formerJobs) {
        StateCopy state = new StateCopy(from.store(), source.file() != null, target.store(), keys, time);
        IndexCopy index = new IndexCopy(from.store(), target.store());
        JobCopy jobs = new JobCopy(formerJobs, new JobImport(jobsOf(cluster), app), keys);
        Mono<Boolean> isUsed = source.file() == null ? running.answersProbe(from.store()) : Mono.just(false);
        return state.versions(counts).flatMap(survey -> refuseIf(isUsed, this::formerInstanceRuns)
                .then(begin())
                .flatMap(record -> marks(target, keys, state, jobs).flatMap(marks -> {
                    CopyContext copying = new CopyContext(
                            keys,
                            new ExistingData(target.store(), keys.marks(), marks),
                            last.mayHaveCopies(),
                            lock,
                            counts,
                            time);
                    String fingerprint = survey.fingerprint();
                    return deleteOutdated(fingerprint, copying, state, index, jobs)
                            .then(records.write(record.copying(fingerprint, marks)))
                            .delayUntil(written -> Flux.concat(
                                    state.copy(copying),
                                    index.copy(copying),
                                    jobs.copy(copying),
                                    SchedulerMoves.copyRecord(from.ofActors(), target.ofActors(), app),
                                    refuseIf(state.differsFrom(survey), this::sourceHasChanged)));
                })));
    }

    /** Keeps members away from now on. */
    private Mono<MoveRecord> begin() {
        return records.write(last.moving(source.name())).delayUntil(record -> running.hasMembers(cluster)
                .filter(Boolean::booleanValue)
                .flatMap(found -> records.write(last).then(Mono.error(membersRun()))));
    }

    private Mono<Long> marks(State target, StateKeys keys, StateCopy state, JobCopy jobs) {
        return last.mayHaveCopies()
                ? Mono.just(last.existing())
                : new ExistingData(target.store(), keys.marks(), 0)
                        .mark(state.existing().concatWith(jobs.existing()));
    }

    private Mono<Void> deleteOutdated(
            String fingerprint, CopyContext copying, StateCopy state, IndexCopy index, JobCopy jobs) {
        if (!last.mayHaveCopies()) {
            return Mono.empty();
        }
        if (fingerprint.equals(last.fingerprint())) {
            return state.undoExpiring(copying);
        }
        LOG.info("The data in {} has changed since the last attempt, whose copies are deleted first", source.name());
        return Flux.concat(state.undo(copying), index.undo(copying), jobs.undo(copying))
                .then();
    }

    private Mono<Void> finish(MoveRecord record) {
        FormerBrokers brokers = new FormerBrokers(plan, app, components);
        boolean isResumed = last.mayHaveCopies();
        return brokers.fileWithMessages()
                .map(MoveSource.EventFile::version)
                .defaultIfEmpty(0L)
                // Before the copies, so that only an instance with the file resumes.
                .flatMap(version -> records.write(record.withEventFile(version)))
                .delayUntil(written ->
                        brokers.copyFile(isResumed, lock, counts).then(brokers.copyServer(isResumed, lock, counts)))
                .flatMap(written -> records.write(written.moved(time.now())))
                .doOnNext(written -> logEnd())
                .then();
    }

    private Disposable logProgress() {
        LOG.info(
                "{} the data from {} into the cluster",
                last.mayHaveCopies() ? "Resuming the move of" : "Moving",
                source.name());
        return Flux.interval(PROGRESS_INTERVAL, time.scheduler())
                .subscribe(tick -> LOG.info("Still moving. {}", counts.progress()));
    }

    private void logEnd() {
        LOG.info("Moved the data from {} into the cluster, and left it there, too. {}", source.name(), counts.moved());
        MoveSource.EventFile events = source.events();
        if (events != null && events.changed() == null) {
            LOG.info(
                    "This instance does not have {}. An instance that has it moves its events when it starts",
                    events.name());
        }
        String skipped = counts.skipped();
        if (skipped != null) {
            LOG.warn(
                    "Some keys and jobs in {} were not moved, because the cluster has its own key, job, actor or workflow of that name: {}",
                    source.name(),
                    skipped);
        }
    }

    private Mono<Void> requireClosedFile() {
        MoveSource.File file = source.file();
        return file == null ? Mono.empty() : refuseIf(file.isOpen(), this::formerInstanceRuns);
    }

    /** An instance shows itself in its store for actors and jobs, which need not be the one that moves. */
    private Mono<Void> requireUnusedKeptStore() {
        return plan.keptStore().isEmpty() || source.file() != null
                ? Mono.empty()
                : refuseIf(
                        components.withFirst(StateStore.class, plan.keptStore(), running::answersProbe),
                        this::formerInstanceRuns);
    }

    private Mono<Void> requireNoFormerMembers() {
        ComponentManifest former = source.cluster();
        return former == null
                ? Mono.empty()
                : refuseIf(components.with(ClusterStore.class, former, running::hasMembers), this::formerInstanceRuns);
    }

    private static Mono<Void> refuseIf(Mono<Boolean> condition, Supplier<MoveException> refusal) {
        return condition.flatMap(holds -> holds ? Mono.error(refusal) : Mono.empty());
    }

    private MoveException formerInstanceRuns() {
        return new MoveException(
                "The former instance, or another program, is still using " + source.name()
                        + ". What it writes after the move would be lost.",
                "Stop it, and start again.");
    }

    private MoveException sourceHasChanged() {
        return new MoveException(
                "The data in " + source.name()
                        + " has changed during the move, so a former instance is still using it.",
                "Stop it, and start again.");
    }

    private static MoveException membersRun() {
        return new MoveException(
                "Instances of this application are running in the cluster, and would work on a part of the data during the move.",
                "Stop all of them, and start again.");
    }
}
