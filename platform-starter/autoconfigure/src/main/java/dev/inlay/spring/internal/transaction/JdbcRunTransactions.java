package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.job.trigger.TriggerClaim;
import dev.inlay.internal.support.BlockingCalls;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** What a run does with the connection of the thread's transaction. Apart, because {@code spring-jdbc} is optional. */
final class JdbcRunTransactions {

    /** Null without PostgreSQL's driver. */
    private static final @Nullable Class<?> POSTGRES_CONNECTION =
            ClassUtils.isPresent("org.postgresql.core.BaseConnection", null)
                    ? ClassUtils.resolveClassName("org.postgresql.core.BaseConnection", null)
                    : null;

    private final DataSource source;
    private final @Nullable Object entityManagerFactory;
    private final JdbcCaller caller;

    /** @param entityManagerFactory null without JPA */
    JdbcRunTransactions(DataSource source, @Nullable Object entityManagerFactory) {
        this.entityManagerFactory = entityManagerFactory;
        this.source = source;
        this.caller = new JdbcCaller(new JdbcTemplate(source) {
            /** The proxy would apply the deadline of the transaction, which may commit after that. Spring would not even roll it back for that exception. */
            @Override
            protected Connection createConnectionProxy(Connection connection) {
                return connection;
            }
        });
    }

    /** Null if the transaction manager does not share its connection. */
    @Nullable Runnable cancellation() {
        return TransactionSynchronizationManager.getResource(source) instanceof ConnectionHolder holder
                ? new StatementCancellation(
                        Thread.currentThread(), Objects.requireNonNull(holder.getConnectionHandle()))
                : null;
    }

    /** See {@link TriggerClaim#completeIn}.  */
    @Nullable Runnable complete(TriggerClaim claim, TransactionExecution transaction) {
        if (claim == TriggerClaim.PERMANENT || !TransactionSynchronizationManager.hasResource(source)) {
            return null;
        }
        if (flushesAtCommit() && transaction instanceof TransactionStatus status) {
            // Otherwise the row of the job would be locked during the whole flush.
            status.flush();
        }
        return BlockingCalls.await(claim.completeIn(caller), "a commit", "R2DBC");
    }

    /** PostgreSQL turns the commit of an aborted transaction into a rollback, without an error. Asking the driver costs no round trip. */
    void checkNotAborted(String method) {
        if (ThreadTransaction.current() instanceof ThreadTransaction current && current.hasDeadlock()) {
            throw new IllegalStateException(
                    method + " has returned, but none of its changes are committed: it has caught a deadlock,"
                            + " after which MySQL rolls the transaction back (cure: let the exception pass)");
        }
        if (POSTGRES_CONNECTION == null
                || !(TransactionSynchronizationManager.getResource(source) instanceof ConnectionHolder holder)) {
            return;
        }
        try {
            Connection connection = holder.getConnection();
            if (connection.isWrapperFor(POSTGRES_CONNECTION)
                    && "FAILED"
                            .equals(String.valueOf(ConnectionPools.property(
                                    connection.unwrap(POSTGRES_CONNECTION), "transactionState")))) {
                throw new IllegalStateException(
                        method + " has returned, but none of its changes are committed: it has caught the failure"
                                + " of a statement, after which PostgreSQL rolls the transaction back (cure: let the exception pass, avoid it as with"
                                + " ON CONFLICT DO NOTHING, or run that statement with Propagation.NESTED)");
            }
        } catch (SQLException e) {
            throw new UncategorizedSQLException("the check before a commit", null, e);
        }
    }

    private boolean flushesAtCommit() {
        return entityManagerFactory != null
                && EntityManagers.flushesAtCommit(TransactionSynchronizationManager.getResource(entityManagerFactory));
    }
}
