package dev.inlay.component.postgres;

import dev.inlay.cluster.internal.ClusterStore;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.VersionMark;
import dev.inlay.job.internal.sql.JobTables;
import dev.inlay.job.internal.sql.SqlJobStore;
import dev.inlay.job.internal.store.JobStore;
import io.r2dbc.spi.Readable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import reactor.core.publisher.Mono;

/**
 * The members of a cluster as rows. Each operation is one statement. One that changes the list locks its members first and the row of the
 * version last, so changes commit in the order of their versions and cannot deadlock.
 */
final class PostgresClusterStore implements ClusterStore {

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

    private static final String RENEW = """
            update %1$smembers
            set expires_at = clock_timestamp() + $2 * interval '1 millisecond', acknowledged = $3, draining = $4
            where id = $1
            returning (select coalesce(max(version), 0) from %1$slist),
              exists (select from %1$smembers other where other.id <> $1 and other.expires_at < clock_timestamp())""";

    private static final String REMOVE =
            "with changed as (delete from %1$smembers where id = $1 returning id) " + NEXT_VERSION;

    /** A locked row is being renewed or evicted. */
    private static final String EVICT = """
            with changed as (
              delete from %1$smembers
              where id in (select id from %1$smembers where expires_at < clock_timestamp() for update skip locked)
              returning id)
            """ + NEXT_VERSION;

    private static final String LIST = """
            select list.version, member.id, member.description, member.acknowledged, member.draining
            from (select coalesce(max(version), 0) as version from %1$slist) list left join %1$smembers member on true
            order by member.id""";

    private static final String DOCUMENT = "select content from %1$sdocuments where name = $1";

    private static final String CREATE_DOCUMENT =
            "insert into %1$sdocuments (name, content) values ($1, $2) on conflict (name) do nothing";

    private static final String REPLACE_DOCUMENT =
            "update %1$sdocuments set content = $2 where name = $1 and content = $3";

    private final Database database;
    private final Database jobs;
    private final Queue<SqlJobStore> stores = new ConcurrentLinkedQueue<>();
    private final String prefix;
    private final String user;

    /**
     * @param jobs other connections to the same database, so that no lease waits for the scheduler
     * @param prefix what the names of the tables begin with
     */
    PostgresClusterStore(Database database, Database jobs, String prefix, String user) {
        this.database = database;
        this.jobs = jobs;
        this.prefix = prefix;
        this.user = user;
    }

    /** Add steps at the end, and never change one that was released. */
    static SqlFormat format(String prefix) {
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

    @Override
    public Mono<Void> init() {
        String grant = sql("grant select, insert, update, delete on %1$sversion, %1$smembers, %1$slist, %1$sdocuments,"
                        + " %1$sjobs, %1$sscheduler_replicas")
                + " to \"" + user + "\"";
        return MigrationSession.migrate(database, format(prefix), List.of(), grant);
    }

    private String sql(String template) {
        return template.formatted(prefix);
    }

    @Override
    public Mono<Boolean> put(String id, String description, Duration lease) {
        return database.query(
                        sql(PUT),
                        statement -> statement.bind(0, id).bind(1, description).bind(2, lease.toMillis()),
                        row -> column(row, 0, Boolean.class))
                .map(rows -> rows.get(0));
    }

    @Override
    public Mono<Renewal> renew(String id, Duration lease, Acknowledgement acknowledgement) {
        return database.query(
                        sql(RENEW),
                        statement -> statement
                                .bind(0, id)
                                .bind(1, lease.toMillis())
                                .bind(2, acknowledgement.version())
                                .bind(3, acknowledgement.draining()),
                        row -> new Renewal(column(row, 0, Long.class), column(row, 1, Boolean.class)))
                .flatMap(rows -> Mono.justOrEmpty(rows.stream().findFirst()));
    }

    @Override
    public Mono<Void> remove(String id) {
        return database.execute(sql(REMOVE), statement -> statement.bind(0, id));
    }

    @Override
    public Mono<Void> evictExpired() {
        return database.execute(sql(EVICT), statement -> statement);
    }

    @Override
    public Mono<Snapshot> list() {
        record Line(long version, Optional<Row> member) {}
        return database.query(
                        sql(LIST), statement -> statement, row -> new Line(column(row, 0, Long.class), member(row)))
                .map(lines -> new Snapshot(
                        lines.get(0).version(),
                        lines.stream().flatMap(line -> line.member().stream()).toList()));
    }

    private static Optional<Row> member(Readable row) {
        return Optional.ofNullable(row.get(1, String.class))
                .map(id -> new Row(
                        id,
                        column(row, 2, String.class),
                        new Acknowledgement(column(row, 3, Long.class), column(row, 4, String.class))));
    }

    private static <T> T column(Readable row, int index, Class<T> type) {
        return Objects.requireNonNull(row.get(index, type));
    }

    @Override
    public Mono<String> document(String name) {
        return database.query(sql(DOCUMENT), statement -> statement.bind(0, name), row -> column(row, 0, String.class))
                .flatMap(rows -> Mono.justOrEmpty(rows.stream().findFirst()));
    }

    @Override
    public Mono<String> replaceDocument(String name, String expected, String next) {
        Mono<Void> write = expected.isEmpty()
                ? database.execute(
                        sql(CREATE_DOCUMENT),
                        statement -> statement.bind(0, name).bind(1, next))
                : database.execute(
                        sql(REPLACE_DOCUMENT),
                        statement -> statement.bind(0, name).bind(1, next).bind(2, expected));
        return write.then(document(name)).defaultIfEmpty("");
    }

    @Override
    public JobStore jobs(String namespace, String appId) {
        BlockingJobStatements.Names names = BlockingJobStatements.Names.of(prefix, namespace, appId);
        BlockingJobSession reads = new BlockingJobSession(jobs, names);
        SqlJobStore store = new SqlJobStore(true, new BlockingJobSession(jobs, names), reads, reads);
        stores.add(store);
        return store;
    }

    @Override
    public Mono<Void> ping() {
        return database.ping();
    }

    @Override
    public String address() {
        return database.address();
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(() -> {
                    for (SqlJobStore store = stores.poll(); store != null; store = stores.poll()) {
                        store.close();
                    }
                })
                .then(Mono.when(database.close(), jobs.close()));
    }
}
