package dev.inlay.internal.job.store.sql;

import com.google.protobuf.Any;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The statements that move triggers into the queue of this replica, and out of it; see {@link JobStore}. */
final class ClaimStatements {

    private static final Logger LOG = LoggerFactory.getLogger(ClaimStatements.class);

    /** How far a claim looks ahead while there are floors: jobs that were deleted before they were due are dead rows, too. */
    private static final Duration LOOK_AHEAD = Duration.ofSeconds(1);

    /** When to look again for jobs that another replica is claiming. */
    private static final Duration CLAIM_DELAY = Duration.ofMillis(20);

    private static final int LOAD_BATCH = 32;

    private final JobScope scope;
    private final JobRows rows;
    private final ReplicaTable replicas;
    private final QueueFloors floors;
    private final String nextDue;
    private final String claimed;
    private final String load;
    private final String park;
    private final String count;
    private final String backlog;
    private final String inQueue;
    private final String end;
    private final String reschedule;

    /** By the name under which the application's connections know the table. The driver hashes each new text to find its statement. */
    private final Map<String, String> endIn = new ConcurrentHashMap<>();

    /** A claimed job and its data. */
    private record Loaded(String key, long generation, int triggered, int failures, Any data) {

        boolean isFor(Trigger trigger) {
            return key.equals(trigger.key())
                    && generation == trigger.generation()
                    && triggered == trigger.progress().triggered()
                    && failures == trigger.progress().failures();
        }
    }

    ClaimStatements(JobScope scope, ReplicaTable replicas, QueueFloors floors) {
        this.scope = scope;
        this.rows = new JobRows(scope);
        this.replicas = replicas;
        this.floors = floors;
        String jobs = scope.jobs();
        JobDialect dialect = rows.dialect();
        this.inQueue = JobRows.ifInQueue(dialect);
        String inBatch = " in (?" + ", ?".repeat(LOAD_BATCH - 1) + ")";
        this.nextDue = "select due_at from " + dialect.byQueue()
                + " where queue = ? and due_at between ? and ? order by due_at limit 1";
        this.claimed = "select " + JobRows.TRIGGER + " from " + jobs + " where queue = ?";
        // Not the data of a job that has replaced the claimed one: they can be much larger than expected.
        this.load = "select job_key, generation, triggered, failures, data from " + dialect.byKey()
                + ReplicaTable.ifRegistered(scope) + dialect.queueFilter() + " and job_key" + inBatch
                + " and generation" + inBatch;
        this.count = "select count(*) from " + jobs + " where queue = ?";
        this.backlog = "select count(*), min(due_at) from (select due_at from " + dialect.byQueue()
                + " where queue = ? and due_at >= ? order by due_at limit ?) oldest";
        this.park = "update " + jobs + " set queue = ?" + inQueue;
        this.end = end(jobs);
        this.reschedule = reschedule(jobs);
    }

    private String end(String table) {
        return "delete from " + table + inQueue;
    }

    private String reschedule(String table) {
        return "update " + table + " set queue = ?, due_at = ?, tick_at = ?, triggered = ?, failures = ?" + inQueue;
    }

    JobStore.Claimed claimDue(Session session, Instant now, int limit) throws SQLException {
        Instant next = nextDue(session, now);
        if (next == null || next.isAfter(now)) {
            return new JobStore.Claimed(List.of(), next);
        }
        List<Trigger> triggers = claim(session, JobRows.SCHEDULED, Micros.of(now), limit);
        next = nextDue(session, now);
        boolean areLocked = triggers.size() < limit && next != null && !next.isAfter(now);
        return new JobStore.Claimed(triggers, areLocked ? now.plus(CLAIM_DELAY) : next);
    }

    private @Nullable Instant nextDue(Session session, Instant now) throws SQLException {
        Instant latest = floors.isActive() ? now.plus(LOOK_AHEAD) : null;
        Instant next = session.queryFirst(
                nextDue,
                row -> Micros.toInstant(row.require(0, Long.class)),
                scope.stored(JobRows.SCHEDULED),
                floors.of(JobRows.SCHEDULED),
                latest == null ? Long.MAX_VALUE : Micros.of(latest));
        return next == null ? latest : next;
    }

    List<Trigger> claimParked(Session session, QueueTarget target, int limit) throws SQLException {
        return claim(session, QueueNames.parked(target), Long.MAX_VALUE, limit);
    }

    private List<Trigger> claim(Session session, String queue, long latestDue, int limit) throws SQLException {
        Replica self = replicas.self();
        return rows
                .dialect()
                .claim(
                        session,
                        ifReadable(rows::trigger),
                        new JobDialect.Claim(
                                scope.stored(self.id()),
                                self.run(),
                                scope.stored(queue),
                                floors.of(queue),
                                latestDue,
                                limit,
                                scope.stored(ReplicaTable.queueOf(self))))
                .stream()
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(trigger -> trigger.progress().due()))
                .toList();
    }

    List<Trigger> claimed(Session session) throws SQLException {
        return readable(session, claimed, rows::trigger, scope.stored(replicas.ownQueue()));
    }

    static List<QueueTarget> parkedTargets(List<String> queues) {
        return queues.stream()
                .filter(queue -> QueueNames.placeOf(queue) == QueuedJob.Place.PARKED)
                .map(QueueNames::targetOf)
                .toList();
    }

    List<Optional<Any>> load(Session session, List<Trigger> triggers) throws SQLException {
        List<Optional<Any>> data = new ArrayList<>(triggers.size());
        for (int from = 0; from < triggers.size(); from += LOAD_BATCH) {
            List<Trigger> batch = triggers.subList(from, Math.min(from + LOAD_BATCH, triggers.size()));
            List<Loaded> loaded = readable(session, load, this::loaded, loadParameters(batch));
            batch.forEach(trigger -> data.add(loaded.stream()
                    .filter(row -> row.isFor(trigger))
                    .map(Loaded::data)
                    .findFirst()));
        }
        return data;
    }

    /** The statement is always the same, so that it is only compiled once. Repeated keys change nothing. */
    private Object[] loadParameters(List<Trigger> batch) {
        Replica self = replicas.self();
        Object[] parameters = new Object[3 + 2 * LOAD_BATCH];
        parameters[0] = scope.stored(self.id());
        parameters[1] = self.run();
        parameters[2] = scope.stored(ReplicaTable.queueOf(self));
        for (int i = 0; i < LOAD_BATCH; i++) {
            Trigger trigger = batch.get(Math.min(i, batch.size() - 1));
            parameters[3 + i] = scope.stored(trigger.key());
            parameters[3 + LOAD_BATCH + i] = trigger.generation();
        }
        return parameters;
    }

    private Loaded loaded(Row row) {
        return new Loaded(
                scope.key(row, "job_key"),
                row.require("generation", Long.class),
                row.require("triggered", Integer.class),
                row.require("failures", Integer.class),
                Objects.requireNonNullElse(JobRows.data(row), Any.getDefaultInstance()));
    }

    private <T> List<T> readable(Session session, String sql, Function<Row, T> read, Object... parameters)
            throws SQLException {
        return session.query(sql, ifReadable(read), parameters).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Leaves out a row that cannot be read, so that it does not stop the other jobs. It stays claimed until this replica ends. */
    private <T> Function<Row, Optional<T>> ifReadable(Function<Row, T> read) {
        return row -> {
            try {
                return Optional.of(read.apply(row));
            } catch (UncheckedIOException | IllegalArgumentException e) {
                LOG.error(
                        "Job {} is not triggered: {} (cure: replace or delete it)",
                        scope.key(row, "job_key"),
                        e.getMessage());
                return Optional.empty();
            }
        };
    }

    JobStore.Backlog backlog(Session session, QueueTarget target, int limit) throws SQLException {
        String queue = QueueNames.parked(target);
        return session.query(backlog, ClaimStatements::backlogOf, scope.stored(queue), floors.of(queue), limit)
                .get(0);
    }

    /** Reads a count and a due time. */
    static JobStore.Backlog backlogOf(Row row) {
        long found = row.require(0, Long.class);
        return new JobStore.Backlog(found, found == 0 ? null : Micros.toInstant(row.require(1, Long.class)));
    }

    long countParked(Session session, QueueTarget target) throws SQLException {
        return session.query(count, row -> row.require(0, Long.class), scope.stored(QueueNames.parked(target)))
                .get(0);
    }

    JobUpdate reschedule(Trigger trigger, Instant due) {
        Progress progress = trigger.progress();
        return new JobUpdate(
                reschedule,
                () -> rows.inQueue(
                        trigger,
                        JobRows.SCHEDULED,
                        scope.stored(JobRows.SCHEDULED),
                        Micros.of(due),
                        Micros.of(due),
                        progress.triggered(),
                        progress.failures()));
    }

    JobUpdate park(Trigger trigger) {
        return new JobUpdate(
                park,
                () -> rows.inQueue(
                        trigger, replicas.ownQueue(), scope.stored(QueueNames.parked(trigger.queueTarget()))));
    }

    /** @param next null deletes the job */
    JobUpdate finish(Trigger trigger, @Nullable NextAttempt next) {
        return new JobUpdate(
                next == null ? end : reschedule, () -> finishParameters(replicas.ownQueue(), trigger, next));
    }

    /** The same for a connection of the application, which knows the table by this name. */
    JobUpdate finishIn(String table, String queue, Trigger trigger, @Nullable NextAttempt next) {
        String sql = next == null ? endIn.computeIfAbsent(table, this::end) : reschedule(table);
        return new JobUpdate(sql, () -> rows.dialect().forApplication(finishParameters(queue, trigger, next)));
    }

    private Object[] finishParameters(String queue, Trigger trigger, @Nullable NextAttempt next) {
        return next == null
                ? rows.inQueue(trigger, queue)
                : rows.inQueue(
                        trigger,
                        queue,
                        scope.stored(JobRows.SCHEDULED),
                        Micros.of(next.at()),
                        Micros.of(next.progress().due()),
                        next.progress().triggered(),
                        next.progress().failures());
    }
}
