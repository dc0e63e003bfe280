package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.spring.internal.sql.LostTransactions;
import dev.inlay.spring.internal.sql.R2dbcSql;
import dev.inlay.time.TimeSource;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.R2dbcException;
import io.r2dbc.spi.Wrapped;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.connection.SingleConnectionFactory;
import org.springframework.r2dbc.core.binding.BindMarkersFactory;
import org.springframework.r2dbc.core.binding.BindMarkersFactoryResolver;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.reactive.TransactionContextManager;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

/** A database with a {@link ConnectionFactory}. The transaction of the caller is that of Reactor's context. */
public final class R2dbcDatabase implements SqlDatabase {

    private final ConnectionFactory connections;
    private final NamedStatements inContext;
    private final BindMarkersFactory markers;
    private final boolean isPrimary;
    private final TimeSource time;

    public R2dbcDatabase(ConnectionFactory connections, TimeSource time) {
        this(connections, true, time);
    }

    private R2dbcDatabase(ConnectionFactory connections, boolean isPrimary, TimeSource time) {
        this.isPrimary = isPrimary;
        this.time = time;
        this.connections = connections;
        this.markers = BindMarkersFactoryResolver.resolve(connections);
        this.inContext = new NamedStatements(new R2dbcSql(connections, markers));
    }

    /** This database, followed by the others that these managers have transactions in. */
    public Stream<R2dbcDatabase> withOthers(Stream<ReactiveTransactionManager> managers) {
        Stream<R2dbcDatabase> others = managers.filter(R2dbcTransactionManager.class::isInstance)
                .flatMap(manager -> Stream.ofNullable(((R2dbcTransactionManager) manager).getConnectionFactory()))
                .distinct()
                .filter(other -> !other.equals(connections))
                .map(other -> new R2dbcDatabase(other, false, time));
        return Stream.concat(Stream.of(this), others);
    }

    @Override
    public boolean isPrimary() {
        return isPrimary;
    }

    @Override
    public Mono<String> product() {
        return Mono.fromSupplier(() -> connections.getMetadata().getName());
    }

    @Override
    public Mono<Boolean> isInTransaction() {
        return isInTransaction(false);
    }

    /** Whether the caller is in a transaction of this database, which may be read-only. */
    public Mono<Boolean> isInAnyTransaction() {
        return isInTransaction(true);
    }

    private Mono<Boolean> isInTransaction(boolean mayBeReadOnly) {
        return TransactionSynchronizationManager.forCurrentTransaction()
                .map(transaction -> transaction.isActualTransactionActive()
                        && transaction.isSynchronizationActive()
                        && (mayBeReadOnly || !transaction.isCurrentTransactionReadOnly())
                        && new TransactionProbe(connections).hasTransaction(transaction))
                .onErrorReturn(NoTransactionException.class, false);
    }

    public ConnectionFactory connections() {
        return connections;
    }

    /** The resources of a context are in the order in which they were bound. */
    @Override
    public Mono<Boolean> isInInnermostTransaction() {
        return TransactionContextManager.currentContext().map(context -> {
            TransactionSynchronizationManager transaction = new TransactionSynchronizationManager(context);
            return context.getResources().keySet().stream()
                    .filter(key -> key instanceof ConnectionFactory factory
                            && new TransactionProbe(factory).hasTransaction(transaction))
                    .reduce((earlier, later) -> later)
                    .filter(connections::equals)
                    .isPresent();
        });
    }

    @Override
    public Mono<Long> updateInTransaction(String statement, Map<String, ?> values) {
        return inContext
                .update(statement, values)
                .onErrorResume(
                        R2dbcDatabase::isConflict,
                        conflict -> inContext
                                .update(LostTransactions.REFUSE_WRITES, Map.of())
                                .onErrorComplete()
                                .then(Mono.error(conflict)));
    }

    private static boolean isConflict(Throwable error) {
        return error.getCause() instanceof R2dbcException cause
                && LostTransactions.isConflict(cause.getErrorCode(), cause.getSqlState());
    }

    @Override
    public Mono<Void> afterCommit(Runnable action) {
        return TransactionSynchronizationManager.forCurrentTransaction()
                .doOnNext(transaction -> transaction.registerSynchronization(new TransactionSynchronization() {
                    /** Unlike {@code afterCommit}, this is also called if the caller is in {@code afterCommit} itself. */
                    @Override
                    public Mono<Void> afterCompletion(int status) {
                        return status == STATUS_COMMITTED ? Mono.fromRunnable(action) : Mono.empty();
                    }
                }))
                .then();
    }

    /** Without a transaction in the context, each statement is one. */
    @Override
    public Mono<Long> update(String statement, Map<String, ?> values) {
        return limited(own -> own.update(statement, values));
    }

    @Override
    public <T> Mono<List<T>> query(String statement, Map<String, ?> values, Function<Row, T> reader) {
        return limited(own -> own.query(statement, values, reader));
    }

    private <T> Mono<T> limited(Function<NamedStatements, Mono<T>> statement) {
        return TransactionContextManager.currentContext()
                .hasElement()
                .onErrorReturn(NoTransactionException.class, false)
                .flatMap(hasContext -> hasContext
                        ? statement.apply(inContext).timeout(TIMEOUT, time.scheduler())
                        : inOwnConnection(statement));
    }

    private <T> Mono<T> inOwnConnection(Function<NamedStatements, Mono<T>> statement) {
        return Mono.usingWhen(
                Mono.<Connection>from(connections.create()).timeout(TIMEOUT, time.scheduler()),
                connection -> statement.apply(statementsOn(connection)).timeout(TIMEOUT, time.scheduler()),
                Connection::close,
                (connection, error) -> isUnusable(error) ? evict(connection) : connection.close(),
                Connection::close);
    }

    private NamedStatements statementsOn(Connection connection) {
        return new NamedStatements(
                new R2dbcSql(new SingleConnectionFactory(connection, connections.getMetadata(), true), markers));
    }

    /** Whether the server has vanished or is read-only. MySQL and MariaDB have an error code for the latter. */
    private static boolean isUnusable(Throwable error) {
        return error instanceof TimeoutException
                || (error.getCause() instanceof R2dbcException cause
                        && (PostgresProbes.READ_ONLY.equals(cause.getSqlState())
                                || ("HY000".equals(cause.getSqlState()) && cause.getErrorCode() == 1290)));
    }

    /** A pool hands out a connection again as long as the driver considers it open. */
    private static Mono<Void> evict(Connection connection) {
        Mono<Void> inner = connection instanceof Wrapped<?> wrapper
                        && wrapper.unwrap() instanceof Connection wrapped
                        && !wrapped.equals(connection)
                ? evict(wrapped)
                : Mono.empty();
        return inner.then(Mono.defer(() -> Mono.from(connection.close()))).onErrorComplete();
    }

    /**
     * A connection is also bound to the context after any statement in a transaction of another database. Spring tells only a
     * transaction manager whether it is in a transaction.
     */
    private static final class TransactionProbe extends R2dbcTransactionManager {

        private static final long serialVersionUID = 1L;

        TransactionProbe(ConnectionFactory connections) {
            super(connections);
        }

        boolean hasTransaction(TransactionSynchronizationManager transaction) {
            return isExistingTransaction(doGetTransaction(transaction));
        }
    }
}
