package dev.inlay.internal.cluster.sql;

import dev.inlay.internal.cluster.MemberStore.Acknowledgement;
import dev.inlay.internal.cluster.MemberStore.Renewal;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.SqlProduct;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The statements of a {@link SqlClusterStore} that differ between databases; see {@link dev.inlay.internal.cluster.MemberStore}. Each
 * method is atomic, and blocks. One that changes the list locks its members first and the row of the version last, so changes commit in
 * the order of their versions.
 */
public interface MemberStatements {

    SqlProduct product();

    /** What the names of the tables begin with. */
    String prefix();

    SqlFormat format();

    MailboxStatements mailbox();

    /** Whether the database can store all characters. */
    boolean hasUnicode(Session session) throws SQLException;

    /** The time of the server, in microseconds since 1970. */
    long now(Session session) throws SQLException;

    boolean put(Session session, String id, String description, long leaseMillis) throws SQLException;

    /**
     * A renewal, with what shows a later loss of it.
     *
     * @param expiry the new end of the lease, in microseconds since 1970
     * @param server names the run of the server, for {@link #isSameRun}
     */
    record Renewed(Renewal renewal, long expiry, String server) {}

    /** Null, and without effect, unless the member's lease ends at {@code minExpiry} or later. */
    @Nullable Renewed renew(Session session, String id, long leaseMillis, Acknowledgement acknowledgement, long minExpiry)
            throws SQLException;

    /** The {@link Renewed#server}; null unless the member's lease ends at {@code minExpiry} or later. */
    @Nullable String serverOf(Session session, String id, long minExpiry) throws SQLException;

    /** Whether the server has neither failed over nor restarted between two consecutive renewals. */
    default boolean isSameRun(String earlier, String later) {
        return earlier.equals(later);
    }

    /** Returns how many rows it has changed, as the following methods do. */
    long remove(Session session, String id) throws SQLException;

    /** Leaves out a locked row, which is being renewed or evicted. */
    long evictExpired(Session session) throws SQLException;

    /** Keeps a document that exists. */
    long createDocument(Session session, String name, String content) throws SQLException;

    long replaceDocument(Session session, String name, String expected, String content) throws SQLException;
}
