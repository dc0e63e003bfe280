package dev.inlay.component.postgres.internal;

import dev.inlay.internal.cluster.sql.MailboxStatements;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.VersionMark;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;

/** The mailbox table is unlogged: its commits wait for no disk, and no standby or base backup gets its rows. */
record PostgresMailbox(String table) implements MailboxStatements {

    /**
     * Replaces the table's files by new ones with its few live rows, which frees dead rows that an old snapshot keeps from vacuum. A dump on
     * this server holds a lock itself, so nothing happens. A standby would cancel a dump to replay the lock, even that of an unlogged table.
     * So no lock is taken while a standby protects its queries with {@code hot_standby_feedback}, directly or through a slot.
     *
     * <p>The lock is tried, and never waited for: a waiting request would hold up all calls, and a parallel {@code pg_dump} aborts if one of
     * its workers meets such a request.
     */
    private static final String COMPACT = """
            do $$
            declare
              live %1$s[];
            begin
              if pg_total_relation_size('%1$s') < %2$d or not has_table_privilege('%1$s', 'truncate') or not exists (
                select from pg_stat_activity
                where datname = current_database() and usesysid is not null and greatest(age(backend_xmin), age(backend_xid)) > 100)
                or exists (select from pg_stat_replication where backend_xmin is not null)
                or exists (select from pg_replication_slots where xmin is not null)
              then
                return;
              end if;
              for attempt in 1..10 loop
                begin
                  lock table %1$s in access exclusive mode nowait;
                  if (select coalesce(sum(length(frames) + 256), 0) from %1$s) < %2$d / 4 then
                    live := array(select mailbox from %1$s mailbox);
                    truncate %1$s;
                    insert into %1$s select * from unnest(live);
                  end if;
                  return;
                exception when lock_not_available then
                  perform pg_sleep(0.001);
                end;
              end loop;
            end $$""";

    private static final int COMPACTED_BYTES = 8 << 20;

    /** Add steps at the end, and never change one that was released. */
    @Override
    public SqlFormat format() {
        return new SqlFormat(
                "the table " + table,
                VersionMark.rows(table + "_version", "step"),
                List.of(List.of("create unlogged table " + table
                        + " (id text collate \"C\" primary key, frames bytea not null)")));
    }

    @Override
    public long insert(Session session, List<String> ids, List<byte[]> frames) throws SQLException {
        return session.update(
                "insert into " + table
                        + " (id, frames) select * from unnest($1::text[], $2::bytea[]) on conflict do nothing",
                ids.toArray(String[]::new),
                frames.toArray(byte[][]::new));
    }

    @Override
    public <T> List<T> read(Session session, List<String> ids, Function<Row, T> read) throws SQLException {
        return session.query("select id, frames from " + table + " where id = any($1::text[])", read, (Object)
                ids.toArray(String[]::new));
    }

    @Override
    public long delete(Session session, List<String> ids) throws SQLException {
        return session.update(
                "delete from " + table + " where id = any($1::text[])", (Object) ids.toArray(String[]::new));
    }

    @Override
    public void compact(Session session) throws SQLException {
        session.execute(COMPACT.formatted(table, COMPACTED_BYTES));
    }
}
