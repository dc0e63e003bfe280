package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.concurrent.LazyRetry;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.WorkQueue;
import dev.inlay.internal.support.DetachedThreads;
import dev.inlay.spring.internal.sql.JdbcSql;
import dev.inlay.spring.internal.transaction.TransactionActions.AfterCommit;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/**
 * A database with a {@link DataSource}. The transaction of the caller is that of the thread, which JPA has, too; everything else
 * runs on threads of this object.
 */
public final class JdbcDatabase implements SqlDatabase, AutoCloseable {

    /** The application needs the connections of its pool itself. */
    private static final int MAX_CONNECTIONS = 2;

    /** Each takes another connection. The lease is renewed each second, so a pool of ten is replaced in three seconds. */
    private static final int READ_ONLY_RETRIES = 3;

    private final DataSource dataSource;
    private final @Nullable SpareConnections spare;
    private final TransactionProbe probe;
    private final boolean isGlobal;
    private final boolean isPrimary;
    private final Collection<PlatformTransactionManager> managers;

    private final NamedStatements inCallerTransaction;
    private final NamedStatements queries;
    private final NamedStatements updates;
    private final Scheduler threads = Schedulers.newBoundedElastic(
            MAX_CONNECTIONS, Integer.MAX_VALUE, DetachedThreads.factory("inlay-outbox"), 60);
    private final WorkQueue queue = new WorkQueue("the application's database", threads);

    private volatile @Nullable String product;
    private volatile @Nullable Boolean mayRoute;

    /**
     * @param isGlobal whether a transaction includes this database without having used it yet, as with JTA
     */
    public JdbcDatabase(DataSource dataSource, boolean isGlobal, boolean isPrimary) {
        this(dataSource, isGlobal, isPrimary, TIMEOUT);
    }

    public JdbcDatabase(DataSource dataSource, boolean isGlobal, boolean isPrimary, Duration timeout) {
        this(dataSource, isGlobal, isPrimary, List.of(), timeout);
    }

    /** @param managers those of the application, which may choose a connection for each tenant */
    JdbcDatabase(
            DataSource dataSource,
            boolean isGlobal,
            boolean isPrimary,
            Collection<PlatformTransactionManager> managers,
            Duration timeout) {
        this.dataSource = dataSource;
        this.isGlobal = isGlobal;
        this.isPrimary = isPrimary;
        this.managers = managers;
        this.inCallerTransaction = new NamedStatements(new JdbcSql(new JdbcTemplate(dataSource)));
        this.probe = new TransactionProbe(dataSource);
        this.spare = spareOf(dataSource);
        DataSource limited = new TimeLimitedDataSource(spare == null ? dataSource : spare, timeout);
        this.queries = new NamedStatements(new JdbcSql(new JdbcTemplate(limited)));
        this.updates = new NamedStatements(new OwnTransactions(limited));
    }

    /** A subclass or another wrapper may prepare the connections in a way that a copy of the pool would not. */
    private static @Nullable SpareConnections spareOf(DataSource source) {
        DataSource pool = source.getClass() == LazyConnectionDataSourceProxy.class
                ? ((LazyConnectionDataSourceProxy) source).getTargetDataSource()
                : source;
        return pool != null && pool.getClass().getName().equals("com.zaxxer.hikari.HikariDataSource")
                ? new SpareConnections(pool, MAX_CONNECTIONS)
                : null;
    }

    /** Whether {@link #query} and {@link #update} work while the callers hold all connections of the pool. */
    public boolean hasSpareConnections() {
        return spare != null;
    }

    @Override
    public boolean isPrimary() {
        return isPrimary;
    }

    @Override
    public Mono<String> product() {
        return Mono.fromCallable(() -> {
            String known = product;
            if (known == null) {
                known = JdbcUtils.extractDatabaseMetaData(dataSource, DatabaseMetaData::getDatabaseProductName);
                product = known;
            }
            return known;
        });
    }

    @Override
    public Mono<Boolean> isInTransaction() {
        return Mono.fromSupplier(() -> ThreadTransaction.isWritable() && (isInGlobalTransaction() || hasTransaction()));
    }

    /** Whether the caller is in a transaction of this database, which may be read-only. */
    public Mono<Boolean> isInAnyTransaction() {
        return Mono.fromSupplier(() -> ThreadTransaction.isOpen() && (isInGlobalTransaction() || hasTransaction()));
    }

    public DataSource dataSource() {
        return dataSource;
    }

    /** Whether its transactions may be in several databases or schemas. Found out late, because JPA may start in the background. */
    public boolean mayRoute() {
        Boolean known = mayRoute;
        if (known == null) {
            known = !ConnectionPools.isPlain(dataSource)
                    || managers.stream()
                            .filter(manager -> Stream.ofNullable(ConnectionPools.dataSourceOf(manager))
                                    .allMatch(dataSource::equals))
                            .anyMatch(manager -> ConnectionPools.mayRoute(manager, dataSource));
            mayRoute = known;
        }
        return known;
    }

    @Override
    public Mono<Boolean> isInInnermostTransaction() {
        return Mono.fromSupplier(() -> {
            ThreadTransaction current = ThreadTransaction.current();
            return isInGlobalTransaction() || (current != null && current.isOf(dataSource));
        });
    }

    private boolean isInGlobalTransaction() {
        ThreadTransaction current = ThreadTransaction.current();
        return current == null ? isGlobal : current.isGlobal() && (isPrimary || isGlobal);
    }

    /**
     * A connection is also bound to the thread after any statement in a transaction of another database. Such a connection is
     * synchronized without being in a transaction; that of JPA is neither. With JTA, every connection is enlisted.
     */
    private boolean hasTransaction() {
        ThreadTransaction current = ThreadTransaction.current();
        if (!(TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder connection)
                || ThreadTransaction.hasEnded(connection)) {
            return false;
        }
        boolean isJoined = !connection.isSynchronizedWithTransaction()
                || probe.hasTransaction()
                || (current != null && current.isGlobal());
        if (isJoined && current == null) {
            EndedConnection.commitIfInListener(connection);
        }
        return isJoined;
    }

    @Override
    public Mono<Long> updateInTransaction(String statement, Map<String, ?> values) {
        return ofCaller(statements -> statements.update(statement, values));
    }

    <T> Mono<List<T>> queryInTransaction(String statement, Map<String, ?> values, Function<Row, T> reader) {
        return ofCaller(statements -> statements.query(statement, values, reader));
    }

    private <T> Mono<T> ofCaller(Function<NamedStatements, Mono<T>> statement) {
        return CallerConnection.ifGiven(
                given -> statement.apply(new NamedStatements(new JdbcSql(ConnectionTemplate.of(given)))),
                () -> statement.apply(inCallerTransaction));
    }

    @Override
    public Mono<Void> afterCommit(Runnable action) {
        return CallerConnection.ifGiven(
                given -> given.afterPossibleCommit(action),
                () -> Mono.fromRunnable(() -> ThreadParticipation.of(AfterCommit.class, AfterCommit::new)
                        .add(action)));
    }

    @Override
    public Mono<Long> update(String statement, Map<String, ?> values) {
        return LazyRetry.of(
                queue.run(sizeOf(statement, values), updates.update(statement, values)),
                Retry.max(READ_ONLY_RETRIES)
                        .filter(JdbcDatabase::isReadOnly)
                        .onRetryExhaustedThrow((retry, last) -> last.failure()));
    }

    /** MySQL and MariaDB have an error code for it instead of the standard's state. */
    private static boolean isReadOnly(Throwable error) {
        return error.getCause() instanceof SQLException cause
                && ("25006".equals(cause.getSQLState())
                        || ("HY000".equals(cause.getSQLState()) && cause.getErrorCode() == 1290));
    }

    @Override
    public <T> Mono<List<T>> query(String statement, Map<String, ?> values, Function<Row, T> reader) {
        return queue.run(sizeOf(statement, values), queries.query(statement, values, reader));
    }

    private static long sizeOf(String statement, Map<String, ?> values) {
        long bytes = statement.length();
        for (Object value : values.values()) {
            bytes += Database.sizeOf(value instanceof Collection<?> several ? several.toArray() : value);
        }
        return bytes;
    }

    /** Ends the threads and the spare connections. The pool belongs to the application. */
    @Override
    public void close() {
        threads.dispose();
        if (spare != null) {
            spare.close();
        }
    }

    /** Spring tells only a transaction manager whether a connection is in a transaction. */
    private static final class TransactionProbe extends DataSourceTransactionManager {

        private static final long serialVersionUID = 1L;

        TransactionProbe(DataSource dataSource) {
            super(dataSource);
        }

        boolean hasTransaction() {
            return isExistingTransaction(doGetTransaction());
        }
    }

    /** Gives each statement a transaction, because the connections of the pool may not commit by themselves. */
    private static final class OwnTransactions extends JdbcSql {

        private final DataSource limited;
        private final TransactionOperations transactions;

        OwnTransactions(DataSource limited) {
            super(new JdbcTemplate(limited));
            this.limited = limited;
            this.transactions = new TransactionTemplate(new JdbcTransactionManager(limited));
        }

        @Override
        protected <T> @Nullable T execute(ConnectionCallback<T> callback) {
            return transactions.execute(status -> executeOrDiscard(callback));
        }

        /** After a failover, the pool would keep its connections to the former primary for half an hour: they are still valid. */
        private <T> @Nullable T executeOrDiscard(ConnectionCallback<T> callback) {
            try {
                return super.execute(callback);
            } catch (DataAccessException e) {
                if (isReadOnly(e)) {
                    ((TimeLimitedDataSource.Discardable) DataSourceUtils.getConnection(limited)).discardOnClose();
                }
                throw e;
            }
        }
    }
}
