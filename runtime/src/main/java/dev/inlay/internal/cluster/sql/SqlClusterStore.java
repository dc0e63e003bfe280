package dev.inlay.internal.cluster.sql;

import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.mailbox.MailboxStore;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.sql.JobScope;
import dev.inlay.internal.job.store.sql.SqlJobStore;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.SqlServer;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import reactor.core.publisher.Mono;

/** The members of a cluster as rows. */
public final class SqlClusterStore implements ClusterStore {

    private static final String TABLES =
            "%1$sversion, %1$smembers, %1$slist, %1$sdocuments, %1$sjobs, %1$sscheduler_replicas";

    private static final String LIST = """
            select list.version, m.id, m.description, m.acknowledged, m.draining
            from (select coalesce(max(version), 0) as version from %1$slist) list left join %1$smembers m on true
            order by m.id""";

    private static final String DOCUMENT = "select content from %1$sdocuments where name = ?";

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

    private final SqlServer server;
    private final Database database;
    private final Database impatient;
    private final Database renewals;
    private final Database calls;
    private final MemberStatements statements;
    private final LeaseRows leases;
    private final TimeSource time;
    private final Queue<SqlJobStore> stores = new ConcurrentLinkedQueue<>();
    private volatile boolean hasUnicode = true;

    /**
     * @param database its sessions must end when they are idle in a transaction. Otherwise an instance that is paused or cut off would keep
     *     its rows locked, and with them those who take over its work
     * @param impatient the same with a short lock timeout
     * @param renewals one more connection for leases and the member list, which so never wait behind other work. A member does one of
     *     these operations at a time. This store closes it
     * @param calls one more for the mailbox, which is opened at its first use. This store closes it
     */
    public SqlClusterStore(
            SqlServer server,
            Database database,
            Database impatient,
            Database renewals,
            Database calls,
            MemberStatements statements,
            TimeSource time) {
        this.server = server;
        this.database = database;
        this.impatient = impatient;
        this.renewals = renewals;
        this.calls = calls;
        this.statements = statements;
        this.leases = new LeaseRows(statements);
        this.time = time;
    }

    @Override
    public Mono<Void> init() {
        // Opens the connection for renewals while the server has one.
        return server.migrate(statements.format(), sql(TABLES))
                .then(renewals.run(0, statements::hasUnicode))
                .doOnNext(found -> hasUnicode = found)
                .then();
    }

    private String sql(String template) {
        return template.formatted(statements.prefix());
    }

    @Override
    public Mono<Boolean> put(String id, String description, Duration lease) {
        return abortedOnCancel(renewals.run(
                        description.length(), session -> leases.put(session, id, description, lease.toMillis())))
                .doOnNext(wasMember -> leases.rejoined(id));
    }

    @Override
    public Mono<Renewal> renew(String id, Duration lease, Acknowledgement acknowledgement) {
        return abortedOnCancel(renewals.run(
                acknowledgement.draining().length(),
                session -> leases.renew(session, id, lease.toMillis(), acknowledgement)));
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
        return database.run(0, session -> leases.remove(session, id)).then();
    }

    @Override
    public Mono<Void> evictExpired() {
        return abortedOnCancel(renewals.run(0, statements::evictExpired)).then();
    }

    @Override
    public Mono<Snapshot> list() {
        record Line(long version, Optional<Row> member) {}
        return abortedOnCancel(renewals.read(session ->
                        session.query(sql(LIST), row -> new Line(row.require(0, Long.class), member(row)))))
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
        return database.read(statements::now).map(Micros::toInstant);
    }

    @Override
    public Mono<String> document(String name) {
        return database.queryFirst(sql(DOCUMENT), row -> row.require(0, String.class), name);
    }

    @Override
    public Mono<String> replaceDocument(String name, String expected, String next) {
        Mono<Long> write = database.run(
                (long) expected.length() + next.length(),
                session -> expected.isEmpty()
                        ? statements.createDocument(session, name, next)
                        : statements.replaceDocument(session, name, expected, next));
        return write.then(document(name)).defaultIfEmpty("");
    }

    @Override
    public JobStore jobs(String namespace, String appId) {
        SqlJobStore store = new SqlJobStore(
                JobScope.ofApplication(statements.product(), statements.prefix(), namespace, appId, hasUnicode),
                impatient,
                database,
                renewals);
        stores.add(store);
        return store;
    }

    @Override
    public MailboxStore mailbox() {
        return new SqlMailboxStore(server, calls, statements.mailbox(), statements.prefix(), leases);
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
                .then(Mono.when(
                        server.close(), renewals.pool().close(), calls.pool().close()));
    }
}
