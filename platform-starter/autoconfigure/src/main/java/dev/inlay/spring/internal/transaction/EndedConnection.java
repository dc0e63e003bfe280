package dev.inlay.spring.internal.transaction;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.core.Ordered;
import org.springframework.core.SpringVersion;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** While Spring calls the listeners of a transaction that has ended, its connection is still bound to the thread, and nobody will commit it. */
final class EndedConnection {

    private static final Set<String> CALLERS_OF_LISTENERS = Set.of("triggerAfterCommit", "triggerAfterCompletion");

    private EndedConnection() {}

    /**
     * Spring has no API that tells whether the current code is a listener, so {@link #isInListener} relies on private names.
     *
     * @param manager the class that calls the listeners
     * @throws IllegalStateException if it lacks one of these names
     */
    static void requireCallersOfListeners(Class<?> manager) {
        Set<String> declared =
                Stream.of(manager.getDeclaredMethods()).map(Method::getName).collect(Collectors.toSet());
        if (!declared.containsAll(CALLERS_OF_LISTENERS)) {
            throw new IllegalStateException(
                    "Inlay cannot tell the listeners of a transaction with Spring "
                            + SpringVersion.getVersion()
                            + ", so their changes might not be committed (cure: upgrade Inlay, or go back to the previous version of Spring)");
        }
    }

    /** Whether a connection that the application has passed is that one. */
    static boolean is(Connection given) throws SQLException {
        for (Object resource :
                TransactionSynchronizationManager.getResourceMap().values()) {
            if (resource instanceof ConnectionHolder holder
                    && ThreadTransaction.hasEnded(holder)
                    && physical(holder.getConnection()).equals(physical(given))) {
                return true;
            }
        }
        return false;
    }

    /** A proxy of Spring unwraps to itself. */
    static Connection physical(Connection connection) throws SQLException {
        return DataSourceUtils.getTargetConnection(connection).unwrap(Connection.class);
    }

    /**
     * For a transaction whose manager is no bean, so that the {@link TransactionTracker} has not seen it. In a listener, nothing shows whether it is
     * new or has ended. So its connection is committed when Spring reports a commit, which does no harm to a new one.
     */
    static void commitIfInListener(ConnectionHolder holder) {
        Commit commit = new Commit(holder);
        if (!TransactionSynchronizationManager.getSynchronizations().contains(commit) && isInListener()) {
            TransactionSynchronizationManager.registerSynchronization(commit);
        }
    }

    private static boolean isInListener() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> CALLERS_OF_LISTENERS.contains(frame.getMethodName())
                        && frame.getClassName().equals(AbstractPlatformTransactionManager.class.getName())));
    }

    private record Commit(ConnectionHolder holder) implements TransactionSynchronization {

        @Override
        public void afterCommit() {
            try {
                Connection connection = holder.getConnection();
                if (!connection.getAutoCommit()) {
                    connection.commit();
                }
            } catch (SQLException e) {
                throw new UncategorizedSQLException(
                        "the commit of a call that a transaction's listener has made", null, e);
            }
        }

        /** Spring skips {@link #afterCommit} for a synchronization that was registered during that phase. */
        @Override
        public void afterCompletion(int status) {
            if (status == STATUS_COMMITTED) {
                afterCommit();
            }
        }

        /** Before the relay is woken. */
        @Override
        public int getOrder() {
            return Ordered.HIGHEST_PRECEDENCE;
        }
    }
}
