package dev.inlay.internal.job.store.sql;

import com.google.protobuf.Any;
import dev.inlay.internal.concurrent.Backlog;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.TaskTable;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.FailedJobs;
import dev.inlay.internal.job.store.JobListing;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.job.store.QueuedFailedTriggers;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.job.store.sql.ReplicaTable.Snapshot;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.Work;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Jobs in the {@link JobTables}. Writes use one connection at a time, and reads another one, so that neither delays the other. Renewals
 * and evictions wait for neither.
 */
public class SqlJobStore implements JobStore {

    private static final Logger LOG = LoggerFactory.getLogger(SqlJobStore.class);

    private final JobScope scope;
    private final Database database;
    private final Database renewals;
    private final JobWriter writes;
    private final @Nullable JobWriter patient;

    /** Only inserts rows, so that a caller need not wait for the claims and results of other jobs. */
    private final JobWriter newJobs;

    private final JobReader reads;
    private final JobReader loads;
    private final JobStatements jobs;
    private final ReplicaTable replicas;
    private final ClaimStatements claims;
    private final KeyQueues keys;
    private final FailedRows failedRows;
    private final SqlJobListing listing;
    private final QueuedFailedTriggers failed;
    private final StagedTasks staged;
    private final TaskInserts inserts;
    private final TransactionResults results;
    private final QueueFloors floors = new QueueFloors();
    private final QueueSurvey survey;

    /** The abandoned queues whose return is waiting for the writer. */
    private final Set<String> returning = ConcurrentHashMap.newKeySet();

    /** The run of the database server at the latest join or renewal. */
    private volatile String server = "";

    private volatile boolean hasOtherServer;

    /**
     * Creates a store that holds at most two connections of the database at a time, one more to insert jobs, and one for searches. The
     * caller closes the pools.
     *
     * @param database has a short lock timeout, because the transactions of the application lock jobs, too
     * @param patient the same pool without that timeout
     * @param renewals another pool to the same server, which gets only short statements. If it is the same database, as it must be for
     *     SQLite, renewals share the transactions of the other writes
     */
    public SqlJobStore(JobScope scope, Database database, Database patient, Database renewals) {
        this(scope, database, new JobWriter(patient), renewals, false);
    }

    /** @param loadsApart whether the data of triggers get a third connection, so that they do not wait for other reads */
    protected SqlJobStore(JobScope scope, Database database, Database renewals, boolean loadsApart) {
        this(scope, database, null, renewals, loadsApart);
    }

    private SqlJobStore(
            JobScope scope, Database database, @Nullable JobWriter patient, Database renewals, boolean loadsApart) {
        this.patient = patient;
        this.scope = scope;
        this.database = database;
        this.renewals = renewals;
        this.writes = new JobWriter(database, patient);
        this.newJobs = scope.isShared() ? new JobWriter(database, patient) : writes;
        this.reads = new JobReader(database);
        this.loads = loadsApart ? new JobReader(database) : reads;
        this.jobs = new JobStatements(scope);
        this.replicas = new ReplicaTable(scope);
        this.claims = new ClaimStatements(scope, replicas, floors);
        this.keys = new KeyQueues(scope, scope.dialect(), floors);
        this.survey = new QueueSurvey(scope, reads, replicas, keys, floors);
        this.failedRows = new FailedRows(new JobRows(scope));
        this.staged = new StagedTasks(scope, writes, floors);
        this.listing = new SqlJobListing(new JobRows(scope), new JobReader(database), staged);
        this.failed = new QueuedFailedTriggers(
                new SqlFailedQueues(scope, scope.dialect(), writes, listing),
                listing,
                new SqlDocuments(scope, scope.dialect(), writes, reads));
        TableAccess access = new TableAccess(scope, reads);
        this.inserts = new TaskInserts(scope, access, staged, floors);
        this.results = new TransactionResults(scope, reads, access);
    }

    /** Only for a shared database. */
    public TaskInserts taskInserts() {
        return inserts;
    }

    /** Whether several replicas can share the database. */
    public boolean isShared() {
        return scope.isShared();
    }

    @Override
    public Mono<Replica> join(String id, String address) {
        return writes.transaction(session -> replicas.join(session, id, address))
                .flatMap(this::checkServer)
                .then(Mono.fromSupplier(() -> {
                    hasOtherServer = false;
                    floors.lower(JobRows.SCHEDULED, QueueFloors.NONE);
                    return replicas.self();
                }));
    }

    @Override
    public Mono<List<Replica>> renew() {
        return withoutWaiting(session -> replicas.renew(session, survey::claimedQueues))
                .delayUntil(this::checkServer)
                .doOnNext(this::returnLater)
                .map(Snapshot::registered)
                .doOnNext(survey::registered);
    }

    private Mono<Void> checkServer(Snapshot found) {
        String former = server;
        server = found.server();
        hasOtherServer = !former.isEmpty() && !scope.dialect().isSameRun(former, found.server());
        // The other connections may still lead to a former primary, where the claimed jobs are missing.
        return hasOtherServer ? database.pool().evictAll() : Mono.empty();
    }

    @Override
    public boolean mayHaveLostWrites() {
        return hasOtherServer;
    }

    @Override
    public Mono<Boolean> isRegistered(long run) {
        return reads.read(session -> replicas.registered(session).stream().anyMatch(each -> each.run() == run));
    }

    @Override
    public Mono<Boolean> finishIn(TaskTable.Caller transaction, long run, Trigger trigger, @Nullable NextAttempt next) {
        return results.record(
                        transaction,
                        trigger.key(),
                        table -> claims.finishIn(table, QueueNames.CLAIMED + run, trigger, next))
                .map(changed -> changed > 0);
    }

    /** See {@link TaskTable#checkRights}. */
    public Mono<Void> checkRights(TaskTable.Caller caller) {
        return results.checkRights(caller);
    }

    @Override
    public Mono<Void> expel(Replica replica) {
        return withoutWaiting(session -> replicas.evict(session, replica))
                .doOnNext(this::returnLater)
                .then();
    }

    /** Runs a part of a renewal. */
    private Mono<Snapshot> withoutWaiting(Work<Snapshot> work) {
        return renewals.equals(database)
                ? writes.transaction(work)
                : renewals.run(0, work).onErrorMap(error -> new StoreException(error, true));
    }

    /**
     * The jobs may be many, or locked, so the renewal does not wait for them. They are returned before the next claim of this replica, and
     * after a failure at its next renewal.
     */
    private void returnLater(Snapshot found) {
        for (String queue : found.abandoned()) {
            if (returning.add(queue)) {
                floors.lowerAfter(
                                writes.transaction(session -> replicas.returnJobs(session, queue)),
                                JobRows.SCHEDULED,
                                QueueFloors.NONE)
                        .doOnTerminate(() -> returning.remove(queue))
                        .subscribe(null, error -> LOG.debug("The jobs of a replica cannot be returned", error));
            }
        }
    }

    @Override
    public Mono<Void> leave() {
        return writes.transaction(replicas::leave).then();
    }

    @Override
    public Mono<Boolean> create(Trigger first, boolean isDue, @Nullable Any data, boolean overwrite) {
        Supplier<String> queue = () -> isDue ? queueOfDue(first) : JobRows.SCHEDULED;
        long bytes = data == null ? 0 : data.getSerializedSize();
        JobUpdate create = jobs.create(first, queue, data, overwrite);
        Mono<Long> changed;
        if (!overwrite && hasUniqueName(first)) {
            changed = newJobs.update(create, bytes);
        } else if (scope.isShared() && isDue && first.target().isOfMethod()) {
            // A job that is due at once seldom replaces another one.
            changed = newJobs.update(jobs.createWithoutWaiting(first, queue, data), bytes)
                    .flatMap(inserted ->
                            inserted > 0 || !overwrite ? Mono.just(inserted) : writes.update(create, bytes));
        } else {
            changed = writes.update(create, bytes);
        }
        if (!isDue || first.target().isOfMethod()) {
            changed = floors.lowerAfter(
                    changed, queue.get(), Micros.of(first.progress().due()));
        }
        return changed.map(rows -> rows > 0);
    }

    private static boolean hasUniqueName(Trigger job) {
        String name = job.job().getName();
        return !(job.target() instanceof QueueTarget.ActorType)
                && TaskNames.methodOf(name) != null
                && !TaskNames.hasKey(name);
    }

    private String queueOfDue(Trigger first) {
        return first.target().isOfMethod() ? QueueNames.parked(first.queueTarget()) : replicas.ownQueue();
    }

    @Override
    public Mono<QueuedJob> find(String key) {
        return staged.afterPromotion(key, reads.read(session -> jobs.find(session, key)));
    }

    @Override
    public Mono<Boolean> reschedule(Trigger trigger, Instant due) {
        return floors.lowerAfter(writes.update(claims.reschedule(trigger, due)), JobRows.SCHEDULED, Micros.of(due))
                .map(changed -> changed > 0);
    }

    @Override
    public Mono<Boolean> exchange(QueuedJob found, Trigger other, Any data) {
        JobUpdate create = jobs.create(other, () -> JobRows.SCHEDULED, data, true);
        return floors.lowerAfter(
                writes.transaction(session -> {
                    boolean isDeleted = jobs.deleteUnchanged(session, found);
                    if (isDeleted) {
                        create.execute(session);
                    }
                    return isDeleted;
                }),
                JobRows.SCHEDULED,
                Micros.of(other.progress().due()));
    }

    @Override
    public Mono<Backlog> backlog(QueueTarget target, int limit) {
        return database.read(session ->
                        claims.backlog(session, target, limit).plus(keys.backlog(session, target, limit), limit))
                .onErrorMap(error -> new StoreException(error, false));
    }

    @Override
    public Mono<Long> countParked(QueueTarget target) {
        // Not among the other reads, because a long count would delay the data of triggers.
        return database.read(session -> claims.countParked(session, target)
                        + keys.backlog(session, target, Integer.MAX_VALUE).count())
                .onErrorMap(error -> new StoreException(error, false));
    }

    @Override
    public DocumentStore documents() {
        return new SqlDocuments(scope, scope.dialect(), writes, reads);
    }

    @Override
    public Mono<NamedJob> get(String key) {
        return staged.afterPromotion(key, reads.read(session -> jobs.get(session, key)));
    }

    @Override
    public Mono<List<NamedJob>> list(String prefix) {
        return reads.read(session -> jobs.list(session, prefix));
    }

    @Override
    public Mono<Void> delete(String key) {
        return staged.afterPromotion(key, writes.update(jobs.delete(key))).then();
    }

    @Override
    public Mono<Void> deleteAll(String prefix) {
        return jobs.deleteAll(writes, prefix).then();
    }

    @Override
    public Mono<Claimed> claimDue(Instant now, int limit) {
        survey.claiming(now);
        return writes.transaction(session -> claims.claimDue(session, now, limit));
    }

    @Override
    public Mono<List<Trigger>> claimed() {
        return writes.transaction(claims::claimed);
    }

    @Override
    public Mono<List<Trigger>> scan(String after, int limit) {
        return reads.read(session -> jobs.page(session, after, scope.afterAllKeys(), limit));
    }

    @Override
    public Mono<List<Trigger>> claimParked(QueueTarget target, int limit) {
        return writes.first(session -> claims.claimParked(session, target, limit));
    }

    @Override
    public Mono<List<QueueTarget>> parkedTargets() {
        return survey.poll().doOnNext(staged::recover).map(ClaimStatements::parkedTargets);
    }

    @Override
    public Mono<List<String>> parkedKeys(QueueTarget methodTarget, String after, int limit) {
        return reads.read(session -> keys.keys(session, methodTarget, after, limit));
    }

    @Override
    public Mono<Void> park(Trigger trigger) {
        return floors.lowerAfter(
                        writes.update(claims.park(trigger)),
                        QueueNames.parked(trigger.queueTarget()),
                        Micros.of(trigger.progress().due()))
                .then();
    }

    @Override
    public Mono<List<Optional<Any>>> load(List<Trigger> triggers) {
        return loads.read(session -> claims.load(session, triggers));
    }

    @Override
    public Mono<Void> finish(Trigger trigger, @Nullable NextAttempt next) {
        return scheduling(next, writes.update(claims.finish(trigger, next))).then();
    }

    private <T> Mono<T> scheduling(@Nullable NextAttempt next, Mono<T> write) {
        return next == null ? write : floors.lowerAfter(write, JobRows.SCHEDULED, Micros.of(next.at()));
    }

    @Override
    public Mono<Boolean> fail(Trigger trigger, @Nullable NextAttempt next, Instant now, String report) {
        return scheduling(next, writes.transaction(session -> {
            boolean isKept = failedRows.keep(session, trigger, replicas.ownQueue(), now, report);
            claims.finish(trigger, next).execute(session);
            return isKept;
        }));
    }

    @Override
    public Mono<Void> keep(Trigger trigger, Any data, Instant now, String report) {
        return FailedJobs.keep(
                this,
                trigger,
                report,
                kept -> writes.update(failedRows.insert(kept, data, now), data.getSerializedSize())
                        .map(inserted -> inserted > 0));
    }

    @Override
    public QueuedFailedTriggers failedTriggers() {
        return failed;
    }

    @Override
    public JobListing listing() {
        return listing;
    }

    /** Rejects further reads and writes, and completes after those that are waiting. */
    public Mono<Void> drain() {
        return Mono.when(
                        writes.close(),
                        newJobs.close(),
                        reads.close(),
                        loads.close(),
                        listing.reads().close())
                .then(Mono.justOrEmpty(patient).flatMap(JobWriter::close));
    }
}
