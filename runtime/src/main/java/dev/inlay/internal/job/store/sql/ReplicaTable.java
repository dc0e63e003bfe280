package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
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

    private final JobScope scope;
    private final JobDialect dialect;
    private final String renew;
    private final String all;
    private final String leave;

    private volatile Replica self = new Replica("", 0, "", 0);

    /**
     * What one server has said.
     *
     * @param server see {@link JobDialect#writableServer}
     */
    record Snapshot(String server, List<Replica> registered, List<String> abandoned) {}

    ReplicaTable(JobScope scope) {
        this.scope = scope;
        String table = scope.replicas();
        this.dialect = scope.dialect();
        this.renew = "update " + table + " set renewals = renewals + 1 where id = ? and run = ?";
        this.all = "select id, run, address, renewals from " + table + " where id >= ? and id < ? order by id";
        this.leave = "delete from " + table + " where id = ? and run = ?";
    }

    /**
     * A condition that takes the id and the run of a replica. A replica learns only at its next renewal that it has been evicted. What it
     * delivered until then would be returned by the others, and delivered again.
     */
    static String ifRegistered(JobScope scope) {
        return " where exists (select 1 from " + scope.replicas() + " where id = ? and run = ?)";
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
        session.update(dialect.upsertReplica(), scope.stored(id), next.run(), address);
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
        // A replica that is suspended in a transaction may hold its row, and must not hold up the renewals of this one.
        dialect.evict(session, scope.stored(replica.id()), replica.run(), replica.renewals());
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
            returnJobs(session, queue);
        }
        return found;
    }

    /** A suspended instance may hold the row of a job that it is completing. A later renewal finds that job, if it is still there. */
    long returnJobs(Session session, String abandoned) throws SQLException {
        return dialect.moveUnlocked(session, scope.stored(abandoned), scope.stored(JobRows.SCHEDULED));
    }

    List<Replica> registered(Session session) throws SQLException {
        return session.query(all, this::replica, scope.stored(""), scope.stored(scope.afterAllKeys()));
    }

    List<String> claimedQueues(Session session) throws SQLException {
        return queues(session, CLAIMED);
    }

    private Snapshot snapshot(Session session) throws SQLException {
        return snapshot(session, this::claimedQueues);
    }

    private Snapshot snapshot(Session session, Work<List<String>> claimedQueues) throws SQLException {
        // A single replica without due jobs writes nothing, and would not notice a read-only server.
        String server = dialect.writableServer(session);
        // In this order: a replica that registers and claims jobs between the two statements keeps them.
        List<String> abandoned = new ArrayList<>(Objects.requireNonNull(claimedQueues.run(session)));
        List<Replica> registered = registered(session);
        registered.forEach(replica -> abandoned.remove(queueOf(replica)));
        return new Snapshot(server, registered, abandoned);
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
        return dialect.queues(session, scope.stored(range.from()), scope.stored(range.to())).stream()
                .map(queue -> queue.substring(scope.keyPrefix().length()))
                .toList();
    }
}
