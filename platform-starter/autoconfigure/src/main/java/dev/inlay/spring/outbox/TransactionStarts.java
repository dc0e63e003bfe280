package dev.inlay.spring.outbox;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The starts of workflows that the thread's transaction remembers for its later signals. */
final class TransactionStarts implements TransactionSynchronization {

    private final Map<String, byte[]> starts = new HashMap<>();
    private final List<String> ids = new ArrayList<>();
    private final Map<Object, Integer> sizeAtSavepoint = new IdentityHashMap<>();

    private TransactionStarts() {}

    static void remember(String id, byte[] start) {
        TransactionStarts current = current();
        if (current == null) {
            current = new TransactionStarts();
            TransactionSynchronizationManager.registerSynchronization(current);
        }
        if (current.starts.putIfAbsent(id, start) == null) {
            current.ids.add(id);
        }
    }

    static byte @Nullable [] find(String id) {
        TransactionStarts current = current();
        return current == null ? null : current.starts.get(id);
    }

    private static @Nullable TransactionStarts current() {
        for (TransactionSynchronization each : TransactionSynchronizationManager.getSynchronizations()) {
            if (each instanceof TransactionStarts registered) {
                return registered;
            }
        }
        return null;
    }

    @Override
    public void savepoint(Object savepoint) {
        sizeAtSavepoint.put(savepoint, ids.size());
    }

    /** An unknown savepoint is older than the first start. */
    @Override
    public void savepointRollback(Object savepoint) {
        while (ids.size() > sizeAtSavepoint.getOrDefault(savepoint, 0)) {
            starts.remove(ids.remove(ids.size() - 1));
        }
    }
}
