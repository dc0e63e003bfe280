package dev.inlay.component.mysql.internal;

import dev.inlay.internal.cluster.MemberStore.Acknowledgement;
import dev.inlay.internal.cluster.MemberStore.Renewal;
import dev.inlay.internal.cluster.sql.MailboxStatements;
import dev.inlay.internal.cluster.sql.MemberStatements;
import dev.inlay.internal.job.store.sql.JobTables;
import dev.inlay.internal.sql.MySqlKeys;
import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.internal.sql.Work;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A change of the list is a transaction. Times are microseconds since 1970, and names are bytes, which have no collation. */
record MySqlMembers(String prefix) implements MemberStatements {

    private static final String NOW = MySqlProbes.NOW;
    private static final String EXPIRY = NOW + " + ? * 1000";
    private static final int MAX_NAME_BYTES = 3_072;

    @Override
    public SqlProduct product() {
        return SqlProduct.MYSQL;
    }

    @Override
    public MailboxStatements mailbox() {
        return new MySqlMailbox(prefix + "mailbox");
    }

    /** Add steps at the end, and never change one that was released. */
    @Override
    public SqlFormat format() {
        List<String> first =
                new ArrayList<>(List.of("""
                create table if not exists %smembers (
                  id varbinary(3072) not null primary key,
                  description longtext character set utf8mb4 not null,
                  expires_at bigint not null,
                  acknowledged bigint not null,
                  draining longtext character set utf8mb4 not null
                ) engine = InnoDB row_format = dynamic""".formatted(prefix), """
                create table if not exists %slist (
                  id integer not null primary key,
                  version bigint not null
                ) engine = InnoDB""".formatted(prefix), """
                create table if not exists %sdocuments (
                  name varbinary(3072) not null primary key,
                  content longtext character set utf8mb4 not null
                ) engine = InnoDB row_format = dynamic""".formatted(prefix)));
        first.addAll(JobTables.createInMySql(prefix + "jobs", prefix + "scheduler_replicas"));
        return new SqlFormat("the table " + members(), ServerAccess.versionMark(prefix + "version"), List.of(first));
    }

    private String members() {
        return prefix + "members";
    }

    @Override
    public boolean hasUnicode(Session session) {
        return true;
    }

    @Override
    public long now(Session session) throws SQLException {
        return session.query("select " + NOW, row -> row.require(0, Long.class)).get(0);
    }

    @Override
    public boolean put(Session session, String id, String description, long leaseMillis) throws SQLException {
        String upsert = "insert into " + members()
                + " (id, description, expires_at, acknowledged, draining) values (?, ?, " + EXPIRY
                + ", 0, '') on duplicate key update description = values(description), expires_at = values(expires_at)";
        // An updated row counts twice.
        return change(session, open -> open.update(upsert, id, description, leaseMillis)) > 1;
    }

    /** Gives the list a new version if the work has changed rows, and returns their number. */
    private long change(Session session, Work<Long> work) throws SQLException {
        return Objects.requireNonNull(session.transaction(open -> {
            long changed = Objects.requireNonNull(work.run(open));
            if (changed > 0) {
                open.update("insert into " + prefix + "list (id, version) values (1, " + NOW
                        + ") on duplicate key update version = greatest(version + 1, values(version))");
            }
            return changed;
        }));
    }

    @Override
    public @Nullable Renewed renew(
            Session session, String id, long leaseMillis, Acknowledgement acknowledgement, long minExpiry)
            throws SQLException {
        String renew = "update " + members() + " set expires_at = " + EXPIRY
                + ", acknowledged = ?, draining = ? where id = ? and expires_at >= ?";
        long changed = session.update(
                renew, leaseMillis, acknowledgement.version(), acknowledgement.draining(), id, minExpiry);
        Renewed renewed = session.queryFirst(
                "select (select coalesce(max(version), 0) from " + prefix + "list), exists (select 1 from " + members()
                        + " where id <> ? and expires_at < " + NOW + "), (select coalesce(max(expires_at), 0) from "
                        + members() + " where id = ?), " + MySqlProbes.SERVER_COUNTER + " from dual where "
                        + MySqlProbes.IS_WRITABLE,
                row -> new Renewed(
                        new Renewal(row.require(0, Long.class), row.require(1, Boolean.class)),
                        row.require(2, Long.class),
                        row.require(3, String.class)),
                id,
                id);
        if (renewed == null) {
            throw MySqlProbes.readOnly();
        }
        return changed > 0 && renewed.expiry() > 0 ? renewed : null;
    }

    @Override
    public @Nullable String serverOf(Session session, String id, long minExpiry) throws SQLException {
        return session.queryFirst(
                "select " + MySqlProbes.SERVER_COUNTER + " from " + members() + " where id = ? and expires_at >= ?",
                row -> row.require(0, String.class),
                id,
                minExpiry);
    }

    @Override
    public boolean isSameRun(String earlier, String later) {
        return MySqlProbes.isSameRun(earlier, later);
    }

    @Override
    public long remove(Session session, String id) throws SQLException {
        return change(session, open -> delete(open, id));
    }

    private long delete(Session session, String id) throws SQLException {
        return session.update("delete from " + members() + " where id = ?", id);
    }

    @Override
    public long evictExpired(Session session) throws SQLException {
        return change(session, open -> {
            long evicted = 0;
            for (String id : open.query(
                    "select id from " + members() + " where expires_at < " + NOW + " for update skip locked",
                    row -> row.require(0, String.class))) {
                evicted += delete(open, id);
            }
            return evicted;
        });
    }

    @Override
    public long createDocument(Session session, String name, String content) throws SQLException {
        MySqlKeys.checkLength("the name of the document", name, MAX_NAME_BYTES);
        return session.update(
                "insert ignore into " + prefix + "documents (name, content) values (?, ?)", name, content);
    }

    @Override
    public long replaceDocument(Session session, String name, String expected, String content) throws SQLException {
        return session.update(
                "update " + prefix
                        + "documents set content = ? where name = ? and cast(content as binary) = cast(? as binary)",
                content,
                name,
                expected);
    }
}
