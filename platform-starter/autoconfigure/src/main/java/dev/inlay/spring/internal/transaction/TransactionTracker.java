package dev.inlay.spring.internal.transaction;

import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.NativeDetector;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Lets the transaction managers of the application mark their transactions, so that the outbox and the inbox find the right one. */
public final class TransactionTracker implements BeanPostProcessor, PriorityOrdered {

    public TransactionTracker() {
        // A native image has only the methods for which there are hints.
        if (!NativeDetector.inNativeImage()) {
            EndedConnection.requireCallersOfListeners(AbstractPlatformTransactionManager.class);
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof AbstractPlatformTransactionManager manager) {
            TransactionListeners.add(
                    manager,
                    new Listener(
                            ConnectionPools.dataSourceOf(manager),
                            ConnectionPools.property(manager, "entityManagerFactory"),
                            manager instanceof JtaTransactionManager));
        }
        return bean;
    }

    /** Before a proxy hides the manager. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    private record Listener(
            @Nullable DataSource dataSource, @Nullable Object entityManagerFactory, boolean isGlobal)
            implements TransactionExecutionListener {

        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            if (failure == null
                    && transaction.isNewTransaction()
                    && TransactionSynchronizationManager.isSynchronizationActive()) {
                ThreadTransaction.begin(dataSource, entityManagerFactory, isGlobal);
            }
        }
    }
}
