package dev.inlay.component.postgres.internal;

import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.sql.BlockingMigrator;
import dev.inlay.internal.sql.ConnectionPool;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.internal.sql.PostgresProcessLimit;
import dev.inlay.internal.sql.SessionSetup;
import dev.inlay.internal.sql.SharedPools;
import dev.inlay.internal.sql.SqlDialect;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.SqlServer;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** One component's access to PostgreSQL. Connects when there is something to do. Calls fail with {@link DatabaseException}. */
final class Server implements SqlServer {

    static final SharedPools<PoolKey, PoolContext> POOLS = new SharedPools<>();

    private static final SqlDialect DIALECT = SqlDialect.postgresql(5317500600002L);

    private final SharedPools.Share<PoolContext> share;
    private final Map<String, String> ofUser;
    private final TableLocation location;
    private final Duration timeout;
    private final TimeSource time;
    private final Database unchanged;

    /** @param settings by their names in libpq */
    record PoolKey(Map<String, String> settings, int size, Duration maxIdleTime, boolean isCaching) {

        /** The settings contain the password. */
        @Override
        public String toString() {
            return "the key of a pool";
        }
    }

    /** @param isOneWaiting whether a connection of the pool waits for a lock; see {@link LockWaits} */
    record PoolContext(PostgresConnector connector, AtomicBoolean isOneWaiting) {}

    /**
     * @param ofUser the server's settings in the connection string
     * @param timeout for each call
     */
    Server(
            SharedPools.Share<PoolContext> share,
            Map<String, String> ofUser,
            TableLocation location,
            Duration timeout,
            TimeSource time) {
        this.share = share;
        this.ofUser = ofUser;
        this.location = location;
        this.timeout = timeout;
        this.time = time;
        this.unchanged = new Database(share.pool(), SessionSetup.NONE, timeout);
    }

    /** For statements that need these settings of the server. */
    Database database(Map<String, String> settings) {
        return new Database(
                share.pool(), new SessionSettings(share.context().connector(), ofUser, location, settings), timeout);
    }

    /** The same on one more connection, which no other work can occupy. The caller closes its pool. */
    Database reserve(String purpose, Map<String, String> settings) {
        ConnectionPool reserved = new ConnectionPool(
                "inlay-postgres-" + purpose,
                new PostgresProcessLimit(share.context().connector(), 1, timeout, time),
                1,
                Duration.ZERO,
                time);
        return new Database(
                reserved, new SessionSettings(share.context().connector(), ofUser, location, settings), timeout);
    }

    /** @param database one of this server, with the {@linkplain LockWaits#LOCK_TIMEOUT lock timeout} */
    LockWaits lockWaits(Database database, String table) {
        return new LockWaits(database, table, share.context().isOneWaiting(), time);
    }

    /** For work that takes the session as it is, and behind a pooler executes {@link #transactionSettings} itself. */
    Database unchanged() {
        return unchanged;
    }

    /** The statement that gives a transaction behind a pooler the settings of the connection string. */
    String transactionSettings() {
        return ServerSettings.statement(ofUser, true);
    }

    /** Whether the connections lead to a pooler. Known once there is one. */
    boolean isPooled() {
        return share.context().connector().isPooled();
    }

    @Override
    public String address() {
        return share.context().connector().address();
    }

    /** From now on, the component keeps the connections of the shared pool open. {@link #migrate} does this, too. */
    void start() {
        share.isStarted().set(true);
    }

    @Override
    public Mono<Void> ping() {
        return unchanged.read(PostgresProbes::checkWritable).then();
    }

    /** See {@link ChannelListener#listen}. */
    Flux<String> listen(String channel, Runnable whenListening) {
        return new ChannelListener(share.context().connector(), timeout, time)
                .listen(channel, whenListening)
                // The other connections lead to the same server.
                .onErrorResume(
                        ChannelListener.LostException.class,
                        lost -> share.pool().evictAll().then(Mono.error(lost.failure)));
    }

    @Override
    public Mono<Void> migrate(SqlFormat format, String tables) {
        return migrate(format, List.of(), tables);
    }

    /** @param locks statements that keep other programs from migrating at the same time */
    Mono<Void> migrate(SqlFormat format, List<String> locks, String tables) {
        start();
        Database database = database(Map.of());
        Mono<Void> migration = database.run(0, session -> {
            new BlockingMigrator(session.connection(), dialect(format, locks), format).migrate();
            return null;
        });
        return database.read(session -> ForeignTables.checkedVersion(session, DIALECT, format))
                .filter(found -> found < format.version())
                .flatMap(found -> migration.onErrorResume(
                        DatabaseException.class,
                        error -> error.has(DatabaseException.NO_RIGHT)
                                ? database.queryFirst("select current_user", row -> row.require(0, String.class))
                                        .flatMap(user -> Mono.error(
                                                error.withAdvice(advice(format.statementsAfter(found), tables, user))))
                                : Mono.error(error)))
                .onErrorMap(NewerFormatException.class, newer -> DatabaseException.of(address(), newer));
    }

    private SqlDialect dialect(SqlFormat format, List<String> locks) {
        List<String> mark = location.isChosenByUser() ? List.of(FormerTables.createMarked(format.mark())) : List.of();
        return new SqlDialect(
                DIALECT.countTables(),
                Stream.of(DIALECT.begin(), mark, locks).flatMap(List::stream).toList());
    }

    private static String advice(List<String> statements, String tables, String user) {
        return "expected: the right to create tables, or that an administrator executes these statements:\n"
                + String.join(";\n", statements) + ";\ngrant select, insert, update, delete on " + tables + " to \""
                + user + "\";\n";
    }

    @Override
    public Mono<Void> close() {
        return share.release();
    }
}
