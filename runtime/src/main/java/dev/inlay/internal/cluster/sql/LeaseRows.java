package dev.inlay.internal.cluster.sql;

import dev.inlay.internal.cluster.MemberStore.Acknowledgement;
import dev.inlay.internal.cluster.MemberStore.Renewal;
import dev.inlay.internal.cluster.sql.MemberStatements.Renewed;
import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes the leases of members, and notices a database that has gone back in time: a lease ends earlier than after its last renewal. Another
 * run of the server counts, too, because it may lack only the commits after that renewal. Blocks; thread-safe for different members.
 */
final class LeaseRows {

    private final MemberStatements statements;
    private final Map<String, Renewed> latest = new ConcurrentHashMap<>();

    /** Members that have yet to learn of a loss. */
    private final Set<String> lost = ConcurrentHashMap.newKeySet();

    LeaseRows(MemberStatements statements) {
        this.statements = statements;
    }

    /** Returns whether it was a member, of which nothing was lost. */
    boolean put(Session session, String id, String description, long leaseMillis) throws SQLException {
        Renewed last = latest.get(id);
        if (last != null && !continues(last, statements.serverOf(session, id, last.expiry()))) {
            lose(id);
        }
        boolean wasMember = statements.put(session, id, description, leaseMillis);
        return wasMember && !lost.contains(id);
    }

    /** The member has received the result of {@link #put}. */
    void rejoined(String id) {
        lost.remove(id);
    }

    @Nullable Renewal renew(Session session, String id, long leaseMillis, Acknowledgement acknowledgement) throws SQLException {
        if (lost.contains(id)) {
            return null;
        }
        Renewed last = latest.get(id);
        Renewed next = statements.renew(session, id, leaseMillis, acknowledgement, last == null ? 0 : last.expiry());
        if (last != null && !continues(last, next == null ? null : next.server())) {
            lose(id);
            return null;
        }
        if (next == null) {
            return null;
        }
        latest.put(id, next);
        return next.renewal();
    }

    /** Whether the database has all writes since the member's last renewal. */
    boolean hasLostNothing(Session session, String id) throws SQLException {
        Renewed last = latest.get(id);
        return last != null && continues(last, statements.serverOf(session, id, last.expiry()));
    }

    private boolean continues(Renewed last, @Nullable String server) {
        return server != null && statements.isSameRun(last.server(), server);
    }

    private void lose(String id) {
        lost.add(id);
        latest.remove(id);
    }

    long remove(Session session, String id) throws SQLException {
        latest.remove(id);
        lost.remove(id);
        return statements.remove(session, id);
    }
}
