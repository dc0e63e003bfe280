package dev.inlay.component.postgres.internal;

import dev.inlay.internal.cluster.MemberStore.Acknowledgement;
import dev.inlay.internal.cluster.MemberStore.Renewal;
import dev.inlay.internal.cluster.sql.MailboxStatements;
import dev.inlay.internal.cluster.sql.MemberStatements;
import dev.inlay.internal.job.store.sql.JobTables;
import dev.inlay.internal.job.store.sql.PostgresTime;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.internal.sql.VacuumWatch;
import dev.inlay.internal.sql.VersionMark;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Each operation is one statement. */
record PostgresMembers(String prefix) implements MemberStatements {

    /** The table of jobs is often almost empty, and a plan from that time would read a whole backlog for each job. */
    static final Map<String, String> SETTINGS =
            Map.of("idle_in_transaction_session_timeout", "3s", "enable_seqscan", "off", "jit", "off");

    /** Follows a query {@code changed}. */
    private static final String NEXT_VERSION = """
            insert into %1$slist as list (id, version)
            select 1, (extract(epoch from clock_timestamp()) * 1000000)::bigint where exists (select from changed)
            on conflict (id) do update set version = greatest(list.version + 1, excluded.version)""";

    private static final String PUT = """
            with changed as (
              insert into %1$smembers (id, description, expires_at, acknowledged, draining)
              values ($1, $2, clock_timestamp() + $3 * interval '1 millisecond', 0, '')
              on conflict (id) do update set description = excluded.description, expires_at = excluded.expires_at
              returning xmax <> 0 as was_member),
            next as (
            """ + NEXT_VERSION + ") select was_member from changed";

    private static final String EXPIRY = "(extract(epoch from expires_at) * 1000000)::bigint";

    private static final String RENEW = """
            update %1$smembers
            set expires_at = clock_timestamp() + $2 * interval '1 millisecond', acknowledged = $3, draining = $4
            where id = $1 and :expiry >= $5
            returning (select coalesce(max(version), 0) from %1$slist),
              exists (select from %1$smembers other where other.id <> $1 and other.expires_at < clock_timestamp()),
              :expiry,\s""".replace(":expiry", EXPIRY) + VacuumWatch.SERVER;

    private static final String SERVER_OF =
            "select " + VacuumWatch.SERVER + " from %1$smembers where id = $1 and " + EXPIRY + " >= $2";

    private static final String REMOVE =
            "with changed as (delete from %1$smembers where id = $1 returning id) " + NEXT_VERSION;

    private static final String EVICT = """
            with changed as (
              delete from %1$smembers
              where id in (select id from %1$smembers where expires_at < clock_timestamp() for update skip locked)
              returning id)
            """ + NEXT_VERSION;

    private static final String CREATE_DOCUMENT =
            "insert into %1$sdocuments (name, content) values ($1, $2) on conflict (name) do nothing";

    private static final String REPLACE_DOCUMENT =
            "update %1$sdocuments set content = $2 where name = $1 and content = $3";

    private static final String HAS_UNICODE = "select getdatabaseencoding() in ('UTF8', 'SQL_ASCII')";

    @Override
    public SqlProduct product() {
        return SqlProduct.POSTGRESQL;
    }

    @Override
    public MailboxStatements mailbox() {
        return new PostgresMailbox(prefix + "mailbox");
    }

    /** Add steps at the end, and never change one that was released. */
    @Override
    public SqlFormat format() {
        List<String> first = new ArrayList<>(List.of(
                """
                create table %smembers (
                  id text collate "C" primary key,
                  description text not null,
                  expires_at timestamptz not null,
                  acknowledged bigint not null,
                  draining text not null
                )""".formatted(prefix),
                "create table " + prefix + "list (id integer primary key, version bigint not null)",
                "create table " + prefix + "documents (name text primary key, content text not null)"));
        first.addAll(JobTables.POSTGRESQL.create(prefix + "jobs", prefix + "scheduler_replicas"));
        return new SqlFormat(
                "the table " + prefix + "members", VersionMark.rows(prefix + "version", "step"), List.of(first));
    }

    private String sql(String template) {
        return template.formatted(prefix);
    }

    @Override
    public boolean hasUnicode(Session session) throws SQLException {
        return session.query(HAS_UNICODE, row -> row.require(0, Boolean.class)).get(0);
    }

    @Override
    public long now(Session session) throws SQLException {
        return PostgresTime.micros(session);
    }

    @Override
    public boolean put(Session session, String id, String description, long leaseMillis) throws SQLException {
        return session.query(sql(PUT), row -> row.require(0, Boolean.class), id, description, leaseMillis)
                .get(0);
    }

    @Override
    public @Nullable Renewed renew(
            Session session, String id, long leaseMillis, Acknowledgement acknowledgement, long minExpiry)
            throws SQLException {
        return session.queryFirst(
                sql(RENEW),
                row -> new Renewed(
                        new Renewal(row.require(0, Long.class), row.require(1, Boolean.class)),
                        row.require(2, Long.class),
                        row.require(3, String.class)),
                id,
                leaseMillis,
                acknowledgement.version(),
                acknowledgement.draining(),
                minExpiry);
    }

    @Override
    public @Nullable String serverOf(Session session, String id, long minExpiry) throws SQLException {
        return session.queryFirst(sql(SERVER_OF), row -> row.require(0, String.class), id, minExpiry);
    }

    @Override
    public long remove(Session session, String id) throws SQLException {
        return session.update(sql(REMOVE), id);
    }

    @Override
    public long evictExpired(Session session) throws SQLException {
        return session.update(sql(EVICT));
    }

    @Override
    public long createDocument(Session session, String name, String content) throws SQLException {
        return session.update(sql(CREATE_DOCUMENT), name, content);
    }

    @Override
    public long replaceDocument(Session session, String name, String expected, String content) throws SQLException {
        return session.update(sql(REPLACE_DOCUMENT), name, content, expected);
    }
}
