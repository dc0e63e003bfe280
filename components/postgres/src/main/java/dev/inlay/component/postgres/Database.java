package dev.inlay.component.postgres;

import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.time.TimeSource;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.pool.ConnectionPoolConfiguration;
import io.r2dbc.postgresql.api.Notification;
import io.r2dbc.postgresql.api.PostgresqlConnection;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.Readable;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Statement;
import io.r2dbc.spi.Wrapped;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * The connections to a database. When one of them shows that the server is gone or has become read-only, all are replaced: the others lead
 * to the same server. All calls fail with {@link DatabaseException}.
 */
final class Database {

    private static final Duration LISTEN_CHECK = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** For work that has certainly had no effect. */
    private static final int MAX_RETRIES = 2;

    private static final String BEGIN_BEHIND_POOLER = "begin isolation level read committed";

    private final Settings settings;
    private final Connector connector;
    private final String transactionSettings;
    private final String beginWithSettings;
    private final AtomicReference<ConnectionPool> pool;
    private volatile boolean isClosed;

    /**
     * How to use the database.
     *
     * @param address its address for messages
     * @param maxIdleTime after this time unused connections are closed
     * @param timeout the limit for a statement
     * @param ofTransactions the server's settings for each transaction behind a pooler
     */
    record Settings(
            String address,
            int maxConnections,
            Duration maxIdleTime,
            Duration timeout,
            Map<String, String> ofTransactions,
            TimeSource time) {}

    /** Connects when there is something to do. */
    Database(Connector connector, Settings settings) {
        this.connector = connector;
        this.settings = settings;
        this.transactionSettings = ServerSettings.statement(settings.ofTransactions(), true);
        this.beginWithSettings = BEGIN_BEHIND_POOLER + "; " + transactionSettings;
        this.pool = new AtomicReference<>(newPool());
    }

    private ConnectionPool currentPool() {
        return Objects.requireNonNull(pool.get());
    }

    private ConnectionPool newPool() {
        return newPool(connector, settings);
    }

    static ConnectionPool newPool(ConnectionFactory connections, Settings settings) {
        return new ConnectionPool(ConnectionPoolConfiguration.builder(connections)
                .initialSize(0)
                .maxSize(settings.maxConnections())
                .maxIdleTime(settings.maxIdleTime())
                .acquireRetry(0)
                // Closing a connection that the server has reset fails, and Reactor would log that as an error.
                .customizer(builder -> builder.destroyHandler(Database::release))
                .build());
    }

    /** Statements in progress can finish; their connections are closed afterwards. */
    private void replace(ConnectionPool failed) {
        if (isClosed || !failed.equals(currentPool())) {
            return;
        }
        ConnectionPool next = newPool();
        dispose(pool.compareAndSet(failed, next) ? failed : next);
        if (isClosed) {
            dispose(next);
        }
    }

    private static void dispose(ConnectionPool unused) {
        unused.disposeLater().onErrorComplete().subscribe();
    }

    String address() {
        return settings.address();
    }

    /** Whether the connections lead to a pooler, so that all work is in a transaction. */
    boolean isPooled() {
        return connector.isPooled();
    }

    /** Later work opens new ones. */
    void closeConnections() {
        replace(currentPool());
    }

    int maxConnections() {
        return settings.maxConnections();
    }

    /** Gives work that waits in a queue the time limit of a statement. */
    <T> Mono<T> limited(Mono<T> work) {
        return work.timeout(settings.timeout(), settings.time().scheduler())
                .onErrorMap(TimeoutException.class, this::failure);
    }

    /** Executes a statement, and returns how many rows it has changed. */
    Mono<Long> update(String sql, UnaryOperator<Statement> bind) {
        return inConnection(connection -> Flux.from(
                        bind.apply(connection.createStatement(sql)).execute())
                .concatMap(Result::getRowsUpdated)
                .reduce(0L, Long::sum));
    }

    /** All rows of a statement. */
    <T> Mono<List<T>> query(String sql, UnaryOperator<Statement> bind, Function<Readable, T> read) {
        return inConnection(connection -> rows(bind.apply(connection.createStatement(sql)), read));
    }

    /** Executes a statement whose rows do not matter. */
    Mono<Void> execute(String sql, UnaryOperator<Statement> bind) {
        return inConnection(connection -> execute(bind.apply(connection.createStatement(sql))));
    }

    /** Fails unless the server accepts writes. */
    Mono<Void> ping() {
        return inConnection(Connector::checkWritable);
    }

    /** Does something in one connection. It is repeated in another one if the server refuses it as read-only. */
    <T> Mono<T> inConnection(Function<Connection, Mono<T>> work) {
        return run(work, false, beginWithSettings);
    }

    /** The same for work that must see the pooler's session as it is, and then executes {@link #transactionSettings} itself. */
    <T> Mono<T> inUnchangedSession(Function<Connection, Mono<T>> work) {
        return run(work, false, BEGIN_BEHIND_POOLER);
    }

    /** The statement that gives a transaction behind a pooler the settings of the connection string. */
    String transactionSettings() {
        return transactionSettings;
    }

    /** The same in one transaction. */
    <T> Mono<T> inTransaction(Function<Connection, Mono<T>> work) {
        return run(work, true, beginWithSettings);
    }

    private <T> Mono<T> run(Function<Connection, Mono<T>> work, boolean isTransaction, String beginBehindPooler) {
        return Mono.defer(() -> {
            AtomicReference<ConnectionPool> used = new AtomicReference<>(currentPool());
            AtomicBoolean hasBegun = new AtomicBoolean();
            Mono<T> attempt = Mono.usingWhen(
                    Mono.defer(() -> {
                        hasBegun.set(false);
                        return used.updateAndGet(last -> currentPool()).create();
                    }),
                    connection -> {
                        hasBegun.set(true);
                        return isTransaction || connector.isPooled()
                                ? inTransaction(connection, connector.isPooled() ? beginBehindPooler : "begin", work)
                                : work.apply(connection);
                    },
                    Database::release,
                    (connection, error) -> release(connection),
                    Database::closeForGood);
            return attempt.retryWhen(Retry.max(MAX_RETRIES)
                            // Unless it comes from the connector, a failure before the work is of a closed connection
                            // or pool.
                            .filter(error -> hasBegun.get()
                                    ? failure(error).has(PostgresProbes.READ_ONLY)
                                    : !(error instanceof DatabaseException))
                            .doBeforeRetry(retry -> replace(Objects.requireNonNull(used.get())))
                            .onRetryExhaustedThrow((spec, retry) -> retry.failure()))
                    .timeout(settings.timeout(), settings.time().scheduler())
                    .onErrorMap(this::failure)
                    .doOnError(DatabaseException.class, error -> {
                        if (hasBegun.get() && error.isUnavailable()) {
                            replace(Objects.requireNonNull(used.get()));
                        }
                    });
        });
    }

    /** The outcome of the work stands even if the connection breaks now. */
    private static Mono<Void> release(Connection pooled) {
        return Mono.from(pooled.close()).onErrorComplete();
    }

    private DatabaseException failure(Throwable error) {
        return DatabaseException.of(settings.address(), error);
    }

    /** Settings of the session would be missing in the next transaction, and would reach the pooler's other clients. */
    private <T> Mono<T> inTransaction(Connection connection, String begin, Function<Connection, Mono<T>> work) {
        return execute(connection.createStatement(begin))
                .then(Mono.defer(() -> work.apply(connection)))
                .singleOptional()
                .delayUntil(result -> execute(connection.createStatement("commit")))
                .<T>flatMap(Mono::justOrEmpty)
                .onErrorResume(error -> Mono.defer(() -> execute(connection.createStatement("rollback")))
                        .onErrorComplete()
                        .then(Mono.error(error)));
    }

    /**
     * Ends a connection whose statement was cancelled, as after a timeout. The server may have vanished, and the pool would hand
     * out the connection again, which would not answer either.
     */
    private static Mono<Void> closeForGood(Connection pooled) {
        Mono<Void> end = pooled instanceof Wrapped<?> wrapper && wrapper.unwrap() instanceof Connection connection
                ? Mono.from(connection.close()).onErrorComplete()
                : Mono.empty();
        return end.then(release(pooled));
    }

    static <T> Mono<List<T>> rows(Statement statement, Function<Readable, T> read) {
        return Flux.from(statement.execute())
                .concatMap(result -> result.map(read))
                .collectList();
    }

    static Mono<Void> execute(Statement statement) {
        return Flux.from(statement.execute()).concatMap(Result::getRowsUpdated).then();
    }

    /**
     * Listens to a channel in a connection of its own. A pooler would give the notifications to whichever client has the session next, so
     * behind one there is an empty notification at short intervals instead.
     *
     * @return the notifications; ends with the connection, and when the server becomes read-only
     */
    Flux<String> listen(String channel, Runnable whenListening) {
        Flux<String> notifications = Flux.usingWhen(
                Mono.defer(() -> connector.isPooled() ? Mono.empty() : connector.create()),
                connection -> connector.isPooled() ? Flux.empty() : listen(connection, channel, whenListening),
                PostgresqlConnection::close);
        Flux<String> polls = Flux.interval(POLL_INTERVAL, settings.time().scheduler())
                .onBackpressureDrop()
                .map(tick -> "");
        return notifications.concatWith(Flux.defer(() -> connector.isPooled() ? polls : Flux.empty()));
    }

    private Flux<String> listen(PostgresqlConnection connection, String channel, Runnable whenListening) {
        return execute(connection.createStatement("listen " + channel))
                .timeout(settings.timeout(), settings.time().scheduler())
                .doOnSuccess(done -> whenListening.run())
                .thenMany(connection.getNotifications().takeUntilOther(lossOf(connection)))
                .mapNotNull(Notification::getParameter)
                .doOnError(error -> replace(currentPool()));
    }

    /** Fails when the server has vanished or was demoted: a connection that only waits would not notice it for hours. */
    private Mono<Void> lossOf(Connection connection) {
        return Mono.delay(LISTEN_CHECK, settings.time().scheduler())
                .then(Connector.checkWritable(connection))
                .timeout(LISTEN_CHECK.plus(settings.timeout()), settings.time().scheduler())
                .repeat()
                .then();
    }

    Mono<Void> close() {
        return Mono.defer(() -> {
            isClosed = true;
            // A connection that breaks at this moment is closed, too.
            return currentPool().disposeLater().onErrorComplete();
        });
    }
}
