package dev.inlay.component.postgres;

import dev.inlay.cluster.internal.ClusterStore;
import dev.inlay.cluster.internal.MemberStore.Acknowledgement;
import dev.inlay.cluster.internal.MemberStore.Renewal;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.VersionMark;
import dev.inlay.job.internal.sql.JobScope;
import dev.inlay.job.internal.sql.JobTables;
import dev.inlay.job.internal.sql.PostgresTime;
import dev.inlay.job.internal.sql.SqlJobStore;
import dev.inlay.job.internal.store.JobStore;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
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

    /**
     * An instance that is paused or cut off in a transaction would keep its rows locked, and with them those who take over its work.
     *
     * <p>The table of jobs is often almost empty, and a plan from that time would read a whole backlog for each job.
     */
    private static final Map<String, String> SETTINGS =
            Map.of("idle_in_transaction_session_timeout", "3s", "enable_seqscan", "off", "jit", "off");

    private static final String HAS_UNICODE = "select getdatabaseencoding() in ('UTF8', 'SQL_ASCII')";

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

    private final Server server;
    private final Database database;
    /** For leases and the member list, which so never wait behind other work. A member does one of these operations at a time. */
    private final Database renewals;

    private final Queue<SqlJobStore> stores = new ConcurrentLinkedQueue<>();
    private final String prefix;
    private final TimeSource time;
    private volatile boolean hasUnicode = true;

    /** @param prefix what the names of the tables begin with */
    PostgresClusterStore(Server server, String prefix, TimeSource time) {
        this.server = server;
        this.database = server.database(SETTINGS);
        this.renewals = server.reserve(SETTINGS);
        this.prefix = prefix;
        this.time = time;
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
        String tables = sql("%1$sversion, %1$smembers, %1$slist, %1$sdocuments, %1$sjobs, %1$sscheduler_replicas");
        // Opens the connection for renewals while the server has one.
        return server.migrate(format(prefix), List.of(), tables)
                .then(renewals.queryFirst(HAS_UNICODE, row -> row.require(0, Boolean.class)))
                .doOnNext(found -> hasUnicode = found)
                .then();
    }

    private String sql(String template) {
        return template.formatted(prefix);
    }

    @Override
    public Mono<Boolean> put(String id, String description, Duration lease) {
        return abortedOnCancel(
                renewals.queryFirst(sql(PUT), row -> row.require(0, Boolean.class), id, description, lease.toMillis()));
    }

    @Override
    public Mono<Renewal> renew(String id, Duration lease, Acknowledgement acknowledgement) {
        Mono<Renewal> renewal = renewals.queryFirst(
                sql(RENEW),
                row -> new Renewal(row.require(0, Long.class), row.require(1, Boolean.class)),
                id,
                lease.toMillis(),
                acknowledgement.version(),
                acknowledgement.draining());
        return abortedOnCancel(renewal);
    }

    /** The member gives up in time for another attempt, which must not wait for a silent connection. */
    private <T> Mono<T> abortedOnCancel(Mono<T> call) {
        return Mono.using(
                AtomicBoolean::new, isAnswered -> call.doOnTerminate(() -> isAnswered.set(true)), isAnswered -> {
                    if (!isAnswered.get()) {
                        renewals.pool().abortRunning();
                    }
                });
    }

    @Override
    public Mono<Void> remove(String id) {
        return database.update(sql(REMOVE), id).then();
    }

    @Override
    public Mono<Void> evictExpired() {
        return abortedOnCancel(renewals.update(sql(EVICT))).then();
    }

    @Override
    public Mono<Snapshot> list() {
        record Line(long version, Optional<Row> member) {}
        return abortedOnCancel(renewals.read(
                        session -> session.query(sql(LIST), row -> new Line(row.require(0, Long.class), member(row)))))
                .map(lines -> new Snapshot(
                        lines.get(0).version(),
                        lines.stream().flatMap(line -> line.member().stream()).toList()));
    }

    private static Optional<Row> member(dev.inlay.internal.sql.Row row) {
        return Optional.ofNullable(row.get(1, String.class))
                .map(id -> new Row(
                        id,
                        row.require(2, String.class),
                        new Acknowledgement(row.require(3, Long.class), row.require(4, String.class))));
    }

    @Override
    public Mono<Instant> now() {
        return PostgresTime.of(database);
    }

    @Override
    public Mono<String> document(String name) {
        return database.queryFirst(sql(DOCUMENT), row -> row.require(0, String.class), name);
    }

    @Override
    public Mono<String> replaceDocument(String name, String expected, String next) {
        Mono<Long> write = expected.isEmpty()
                ? database.update(sql(CREATE_DOCUMENT), name, next)
                : database.update(sql(REPLACE_DOCUMENT), name, next, expected);
        return write.then(document(name)).defaultIfEmpty("");
    }

    @Override
    public JobStore jobs(String namespace, String appId) {
        SqlJobStore store =
                new SqlJobStore(JobScope.ofApplication(prefix, namespace, appId, hasUnicode), database, renewals);
        stores.add(store);
        return store;
    }

    @Override
    public Mono<Void> ping() {
        return server.ping();
    }

    @Override
    public String address() {
        return database.address();
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(
                        () -> Mono.when(stores.stream().map(SqlJobStore::drain).toList()))
                .timeout(DRAIN_TIMEOUT, Mono.empty(), time.scheduler())
                .then(Mono.when(server.close(), renewals.pool().close()));
    }
}
