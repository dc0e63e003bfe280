package dev.inlay.job.internal.sql;

import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import dev.inlay.job.internal.store.KeyRange;
import dev.inlay.job.internal.store.QueueNames;
import dev.inlay.job.internal.store.Replica;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The replicas that share the work, and the queues of the jobs that they have claimed. The queue of a run that is not registered is
 * <em>abandoned</em>: any replica may return its jobs to the scheduled ones, at any later time, because no run registers twice.
 */
final class ReplicaTable {

    private static final KeyRange CLAIMED = new KeyRange(QueueNames.CLAIMED, QueueNames.PARKED_FOR_METHOD);
    private static final String WRITABLE_SERVER =
            PostgresProbes.SERVER_RUN + " where (" + PostgresProbes.IS_WRITABLE + ")";

    private final JobScope scope;
    private final String join;
    private final String renew;
    private final String all;
    private final String evict;
    private final String leave;
    private final String returnJobs;
    private final String queues;

    private volatile Replica self = new Replica("", 0, "", 0);

    /**
     * What one server has said.
     *
     * @param server its {@linkplain PostgresProbes#SERVER_RUN run}; empty for SQLite
     */
    record Snapshot(String server, List<Replica> registered, List<String> abandoned) {}

    ReplicaTable(JobScope scope) {
        this.scope = scope;
        String table = scope.replicas();
        String next = "select min(queue) from " + scope.jobs() + " where queue > ";
        this.join = "insert into " + table + " (id, run, address, renewals) values (?, ?, ?, 0) on conflict (id)"
                + " do update set run = excluded.run, address = excluded.address, renewals = 0";
        this.renew = "update " + table + " set renewals = renewals + 1 where id = ? and run = ?";
        this.all = "select id, run, address, renewals from " + table + " where id >= ? and id < ? order by id";
        // A replica that is suspended in a transaction may hold its row, and must not hold up the renewals of this one.
        this.evict = "delete from " + table + " where id in (select id from " + table
                + " where id = ? and run = ? and renewals = ?" + scope.skipLocked() + ")";
        this.leave = "delete from " + table + " where id = ? and run = ?";
        this.returnJobs = "update " + scope.jobs() + " set queue = ? where queue = ?";
        this.queues = "with recursive queues(queue) as (" + next + "? and queue < ? union all select (" + next
                + "queues.queue and queue < ?) from queues where queues.queue is not null)"
                + " select queue from queues where queue is not null";
    }

    Replica self() {
        return self;
    }

    /** The queue of the jobs that a replica has claimed. */
    static String queueOf(Replica replica) {
        return QueueNames.CLAIMED + replica.run();
    }

    String ownQueue() {
        return queueOf(self);
    }

    /** Registers a new run as {@link #self}, and returns the jobs of abandoned queues. */
    Snapshot join(Session session, String id, String address) throws SQLException {
        Replica next = new Replica(id, ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE), address, 0);
        session.update(join, scope.stored(id), next.run(), address);
        Snapshot found = returnAbandoned(session);
        self = next;
        return found;
    }

    /** Locks no job, and holds no lock between its statements. */
    Snapshot renew(Session session, Work<List<String>> claimedQueues) throws SQLException {
        // Behind a pooler, only a transaction keeps the queries on one server.
        Snapshot found = Objects.requireNonNull(session.transaction(open -> snapshot(open, claimedQueues)));
        if (found.registered().size() > 1) {
            // A single replica does not write every second, which would keep disks awake.
            updateSelf(session, renew);
        }
        return found;
    }

    /** Locks no job, and waits for no lock. */
    Snapshot evict(Session session, Replica replica) throws SQLException {
        session.update(evict, scope.stored(replica.id()), replica.run(), replica.renewals());
        return snapshot(session);
    }

    /** Removes this run, and returns the jobs of abandoned queues. */
    Snapshot leave(Session session) throws SQLException {
        updateSelf(session, leave);
        return returnAbandoned(session);
    }

    private void updateSelf(Session session, String sql) throws SQLException {
        Replica current = self;
        session.update(sql, scope.stored(current.id()), current.run());
    }

    private Snapshot returnAbandoned(Session session) throws SQLException {
        Snapshot found = snapshot(session);
        for (String queue : found.abandoned()) {
            returnJobs(queue).execute(session);
        }
        return found;
    }

    Update returnJobs(String abandoned) {
        return new Update(returnJobs, () -> new Object[] {scope.stored(JobRows.SCHEDULED), scope.stored(abandoned)});
    }

    List<String> claimedQueues(Session session) throws SQLException {
        return queues(session, CLAIMED);
    }

    private Snapshot snapshot(Session session) throws SQLException {
        return snapshot(session, this::claimedQueues);
    }

    private Snapshot snapshot(Session session, Work<List<String>> claimedQueues) throws SQLException {
        String server = writableServer(session);
        // In this order: a replica that registers and claims jobs between the two statements keeps them.
        List<String> abandoned = new ArrayList<>(Objects.requireNonNull(claimedQueues.run(session)));
        List<Replica> registered =
                session.query(all, this::replica, scope.stored(""), scope.stored(scope.afterAllKeys()));
        registered.forEach(replica -> abandoned.remove(queueOf(replica)));
        return new Snapshot(server, registered, abandoned);
    }

    /** Fails on a read-only server, which a single replica without due jobs would not notice: it writes nothing. */
    private String writableServer(Session session) throws SQLException {
        if (!scope.isPostgres()) {
            return "";
        }
        String run = session.queryFirst(WRITABLE_SERVER, row -> row.require(0, String.class));
        if (run == null) {
            throw new SQLException(PostgresProbes.READ_ONLY_REASON, PostgresProbes.READ_ONLY);
        }
        return run;
    }

    private Replica replica(Row row) {
        return new Replica(
                scope.key(row, "id"),
                row.require("run", Long.class),
                row.require("address", String.class),
                row.require("renewals", Long.class));
    }

    /** The queues of a range that contain jobs. Reads one row of the index for each. */
    List<String> queues(Session session, KeyRange range) throws SQLException {
        String to = scope.stored(range.to());
        return session.query(queues, row -> scope.key(row, "queue"), scope.stored(range.from()), to, to);
    }
}
