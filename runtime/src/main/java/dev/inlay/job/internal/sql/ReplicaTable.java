package dev.inlay.job.internal.sql;

import dev.inlay.job.internal.store.KeyRange;
import dev.inlay.job.internal.store.Replica;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The replicas that share the work, and the queues of the jobs that they have claimed. Claimed jobs of a run that is not
 * registered return to the queue of scheduled jobs at the next renewal of any replica.
 */
final class ReplicaTable {

    private static final String CLAIMED_BY = "replica:";
    private static final String REPLICA = "id, run, address, renewals";

    /**
     * A condition for {@link #setSelf}. A replica learns only at its next renewal that it has been expelled. What it delivered until then
     * would be returned by the others, and delivered again.
     */
    static final String IS_REGISTERED = "exists (select 1 from inlay_scheduler_replicas where id = ? and run = ?)";

    private volatile Replica self = new Replica("", 0, "", 0);

    /** The queue of the jobs that this replica has claimed. */
    String ownQueue() {
        return CLAIMED_BY + self.run();
    }

    Replica join(Statements database, String id, String address) throws SQLException {
        Replica next = new Replica(id, ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE), address, 0);
        database.update(
                "insert into inlay_scheduler_replicas (" + REPLICA
                        + ") values (?, ?, ?, 0) on conflict (id) do update set run"
                        + " = excluded.run, address = excluded.address, renewals = 0",
                statement -> {
                    statement.setKey(1, next.id());
                    statement.setLong(2, next.run());
                    statement.setString(3, next.address());
                });
        returnAbandoned(database);
        self = next;
        return next;
    }

    List<Replica> renew(Statements database) throws SQLException {
        List<Replica> all = returnAbandoned(database);
        if (all.size() > 1) {
            // A single replica does not write every second, which would keep disks awake.
            database.update(
                    "update inlay_scheduler_replicas set renewals = renewals + 1 where id = ? and run = ?",
                    this::setSelf);
        }
        return all;
    }

    private static List<Replica> all(Statements database) throws SQLException {
        return database.query(
                "select " + REPLICA + " from inlay_scheduler_replicas where id >= ? and id < ? order by id",
                statement -> {
                    statement.setKey(1, "");
                    statement.setKey(2, SqlJobStore.AFTER_ALL_KEYS);
                },
                row -> new Replica(
                        row.getKey("id"), row.getLong("run"), row.getString("address"), row.getLong("renewals")));
    }

    boolean expel(Statements database, Replica replica) throws SQLException {
        int removed = database.update(
                "delete from inlay_scheduler_replicas where id = ? and run = ? and renewals = ?", statement -> {
                    statement.setKey(1, replica.id());
                    statement.setLong(2, replica.run());
                    statement.setLong(3, replica.renewals());
                });
        returnAbandoned(database);
        return removed > 0;
    }

    boolean leave(Statements database) throws SQLException {
        database.update("delete from inlay_scheduler_replicas where id = ? and run = ?", this::setSelf);
        returnAbandoned(database);
        return true;
    }

    /** Sets the first two parameters. */
    void setSelf(Statements.Binder statement) throws SQLException {
        Replica current = self;
        statement.setKey(1, current.id());
        statement.setLong(2, current.run());
    }

    /** @return the registered replicas */
    private static List<Replica> returnAbandoned(Statements database) throws SQLException {
        // In this order: a replica that registers and claims jobs between the two statements keeps them.
        List<String> claimed = queues(database, CLAIMED_BY);
        List<Replica> registered = all(database);
        Set<String> owned = new HashSet<>();
        registered.forEach(replica -> owned.add(CLAIMED_BY + replica.run()));
        for (String queue : claimed) {
            if (!owned.contains(queue)) {
                database.update("update inlay_jobs set queue = ? where queue = ?", statement -> {
                    statement.setKey(1, SqlJobStore.SCHEDULED);
                    statement.setKey(2, queue);
                });
            }
        }
        return registered;
    }

    /** The queues that contain jobs and start with a prefix. Reads one row of the index for each. */
    static List<String> queues(Statements database, String prefix) throws SQLException {
        String next = "select min(queue) from inlay_jobs where queue > ";
        String sql = "with recursive queues(queue) as (" + next + "? and queue < ? union all select (" + next
                + "queues.queue and queue < ?) from queues where queues.queue is not null)"
                + " select queue from queues where queue is not null";
        KeyRange range = KeyRange.of(prefix);
        return database.query(
                sql,
                statement -> {
                    statement.setKey(1, range.from());
                    statement.setKey(2, range.to());
                    statement.setKey(3, range.to());
                },
                row -> row.getKey("queue"));
    }
}
