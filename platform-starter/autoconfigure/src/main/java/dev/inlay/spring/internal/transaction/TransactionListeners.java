package dev.inlay.spring.internal.transaction;

import java.util.ArrayList;
import java.util.List;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecutionListener;

/** Adds listeners to the transaction managers of the application. */
final class TransactionListeners {

    private TransactionListeners() {}

    /** The application may have set a list that cannot be changed. */
    static void add(ConfigurableTransactionManager manager, TransactionExecutionListener listener) {
        List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
        listeners.add(listener);
        manager.setTransactionExecutionListeners(listeners);
    }
}
