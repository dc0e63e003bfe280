package dev.inlay.internal.cluster.move;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentManifest;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.RunningInstances;
import dev.inlay.internal.cluster.move.MoveComponents.State;
import dev.inlay.internal.cluster.move.MoveRecord.Phase;
import dev.inlay.internal.job.scheduler.ClusterJobExport;
import dev.inlay.internal.job.scheduler.JobImport;
import dev.inlay.internal.job.scheduler.LocalJobScheduler;
import dev.inlay.internal.job.scheduler.SchedulerMoves;
import dev.inlay.internal.job.store.JobExport;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
    private final MoveRefusals refusals;
    private final MoveCounts counts = new MoveCounts();

    /** All that a move with state copies before the events. */
    private record Copies(StateCopy state, IndexCopy index, JobCopy jobs) {

        Flux<String> existing() {
            return state.existing().concatWith(jobs.existing());
        }

        Mono<Void> copy(CopyContext context) {
            return Flux.concat(state.copy(context), index.copy(context), jobs.copy(context))
                    .then();
        }

        Mono<Void> undo(CopyContext context) {
            return Flux.concat(state.undo(context), index.undo(context), jobs.undo(context))
                    .then();
        }
    }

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
        this.refusals = new MoveRefusals(plan, components, new RunningInstances(app, plan.lease(), time));
    }

    Mono<Void> run() {
        Mono<Void> move = Flux.concat(
                        refusals.requireUnusedKeptStore(), refusals.requireNoReplacedState(), Mono.defer(this::move))
                .then();
        return Flux.concat(
                        refusals.requireResumable(last),
                        refusals.requireNoMembers(cluster),
                        refusals.requireClosedFile(),
                        Mono.using(this::logProgress, logging -> move, Disposable::dispose))
                .then();
    }

    private Mono<Void> move() {
        ComponentManifest former = source.state();
        if (former == null) {
            Marks marks = new DocumentMarks(jobsOf(cluster).documents());
            return withFormerCluster(null, jobs -> copyJobs(jobs, marks)).flatMap(record -> end(record, marks));
        }
        return components.withState(plan.state(), target -> moveWithState(former, target));
    }

    private Mono<Void> moveWithState(ComponentManifest former, State target) {
        StateMarks marks = new StateMarks(target.store(), new StateKeys(app, target.owner()));
        return withFormerCluster(
                        target, jobs -> components.withState(former, from -> copyAll(from, target, jobs, marks)))
                // Only now is this process no user of the file.
                .delayUntil(record -> refusals.requireClosedFile())
                .flatMap(record -> end(record, marks));
    }

    /**
     * @param target null if the state does not move
     * @param copy gets the jobs of the former cluster, if there can have been one
     */
    private Mono<MoveRecord> withFormerCluster(
            @Nullable State target, Function<List<JobExport>, Mono<MoveRecord>> copy) {
        ComponentManifest manifest = source.cluster();
        if (manifest == null) {
            return copy.apply(List.of());
        }
        return components.with(
                ClusterStore.class,
                manifest,
                former -> refusals.requireNoFormerMembers(former)
                        .then(copy.apply(List.of(new ClusterJobExport(jobsOf(former), app))))
                        .delayUntil(record -> refusals.requireNoFormerMembers(former))
                        .delayUntil(record -> former.list()
                                // Otherwise the cluster was on another server, and the warning is due.
                                .filter(members -> members.version() > 0)
                                .flatMap(members -> forgetCluster(manifest, target))));
    }

    /** Members would warn that the jobs have stayed behind, and create delivered reminders again. */
    private Mono<Void> forgetCluster(ComponentManifest former, @Nullable State target) {
        Function<State, Mono<Void>> forget =
                state -> SchedulerMoves.forgetCluster(former.type(), state.ofActors(), app);
        return plan.keptStore().isEmpty()
                ? Mono.justOrEmpty(target).flatMap(forget)
                : components.withFirstState(plan.keptStore(), forget);
    }

    private JobStore jobsOf(ClusterStore store) {
        return store.jobs(app.namespaceOrDefault(), app.appId());
    }

    private JobCopy jobCopy(List<JobExport> sources) {
        return new JobCopy(sources, new JobImport(jobsOf(cluster), app), new StateKeys(app, app.appId()));
    }

    private Mono<MoveRecord> copyJobs(List<JobExport> ofCluster, Marks marks) {
        JobCopy jobs = jobCopy(ofCluster);
        return begin(marks, jobs.existing())
                .map(existing -> context(jobs.keys(), existing))
                .flatMap(context -> (last.mayHaveCopies() ? jobs.undo(context) : Mono.<Void>empty())
                        .then(recordCopying("", context))
                        .delayUntil(record -> jobs.copy(context)));
    }

    private Mono<MoveRecord> copyAll(State from, State target, List<JobExport> ofCluster, StateMarks marks) {
        JobExport local = Objects.requireNonNull(
                LocalJobScheduler.of(from.ofActors(), app, time).extension(JobExport.class));
        Copies copies = new Copies(
                new StateCopy(from.store(), source.file() != null, target.store(), marks.names(), time),
                new IndexCopy(from.store(), target.store()),
                jobCopy(Stream.concat(Stream.of(local), ofCluster.stream()).toList()));
        return copies.state()
                .versions(counts)
                .delayUntil(versions -> refusals.requireUnused(from.store()))
                .zipWhen(versions -> begin(marks, copies.existing()))
                .flatMap(begun -> copy(copies, begun.getT1(), context(marks.names(), begun.getT2())))
                .delayUntil(record -> SchedulerMoves.copyRecord(from.ofActors(), target.ofActors(), app));
    }

    private Mono<MoveRecord> copy(Copies copies, KeyVersions versions, CopyContext context) {
        String fingerprint = versions.fingerprint();
        return deleteOutdated(copies, fingerprint, context)
                .then(recordCopying(fingerprint, context))
                .delayUntil(record -> copies.copy(context))
                .delayUntil(record -> refusals.requireUnchanged(copies.state(), versions));
    }

    /**
     * Keeps members away from now on.
     *
     * @param names of what the cluster has; not read if an earlier attempt has marked them
     */
    private Mono<ExistingData> begin(Marks marks, Flux<String> names) {
        Mono<Void> noMembers = refusals.requireNoMembers(cluster)
                .onErrorResume(
                        DataLocationException.class,
                        refusal -> records.write(last).then(Mono.error(refusal)));
        return refusals.requireRequestOrNoData(last, names)
                .then(records.write(last.moving(source.name())))
                .then(noMembers)
                .then(Mono.defer(() -> last.mayHaveCopies() ? Mono.just(last.existing()) : marks.replaceAll(names)))
                .map(count -> new ExistingData(marks, count));
    }

    private CopyContext context(StateKeys keys, ExistingData existing) {
        return new CopyContext(keys, existing, last.mayHaveCopies(), lock, counts, time);
    }

    private Mono<MoveRecord> recordCopying(String fingerprint, CopyContext context) {
        return records.write(last.moving(source.name())
                .copying(fingerprint, context.existing().count()));
    }

    private Mono<Void> deleteOutdated(Copies copies, String fingerprint, CopyContext context) {
        if (!last.mayHaveCopies()) {
            return Mono.empty();
        }
        if (fingerprint.equals(last.fingerprint())) {
            // The fingerprint does not cover the jobs of a former cluster.
            Mono<Void> ofJobs =
                    source.cluster() == null ? Mono.empty() : copies.jobs().undo(context);
            return copies.state().undoExpiring(context).then(ofJobs);
        }
        LOG.info("The data in {} has changed since the last attempt, whose copies are deleted first", source.name());
        return copies.undo(context);
    }

    /** The marks go last: without them, an attempt that resumes would take the cluster's own data for copies. */
    private Mono<Void> end(MoveRecord record, Marks marks) {
        return copyEventsAndComplete(record).then(marks.removeAll().onErrorComplete());
    }

    private Mono<Void> copyEventsAndComplete(MoveRecord record) {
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
        if (events != null && events.changed() == null && source.file() == null) {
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
}
