package dev.inlay.spring.outbox;

import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * What Spring does not tell about the innermost transaction of a thread: whose it is, and whether it has been committed. As a
 * synchronization, it is suspended and resumed with its transaction.
 */
final class ThreadTransaction implements TransactionSynchronization, PriorityOrdered {

    private final @Nullable DataSource dataSource;
    private final boolean isGlobal;
    private boolean isCommitted;

    /**
     * @param dataSource that of the transaction manager, if it has one
     * @param isGlobal whether it is a transaction of JTA
     */
    ThreadTransaction(@Nullable DataSource dataSource, boolean isGlobal) {
        this.dataSource = dataSource;
        this.isGlobal = isGlobal;
    }

    /** Null if there is none, or if the {@link TransactionTracker} has not seen it begin. */
    static @Nullable ThreadTransaction current() {
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            for (TransactionSynchronization each : TransactionSynchronizationManager.getSynchronizations()) {
                if (each instanceof ThreadTransaction transaction) {
                    return transaction;
                }
            }
        }
        return null;
    }

    /** Whether the thread is in a transaction that may write. */
    static boolean isWritable() {
        return isOpen() && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
    }

    /** Whether the thread is in a transaction. For Spring, it is still active in {@code afterCommit}. */
    static boolean isOpen() {
        ThreadTransaction current = current();
        return TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive()
                && (current == null || !current.isCommitted);
    }

    boolean isGlobal() {
        return isGlobal;
    }

    boolean isOf(DataSource candidate) {
        return candidate.equals(dataSource);
    }

    @Override
    public void afterCommit() {
        isCommitted = true;
    }

    /** Before the application's synchronizations, which may publish. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
