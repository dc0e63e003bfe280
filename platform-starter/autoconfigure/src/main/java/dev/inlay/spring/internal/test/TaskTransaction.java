package dev.inlay.spring.internal.test;

import dev.inlay.spring.internal.test.TaskEntry.State;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Notes in the entries of a {@link TaskLog} how the transaction of a thread has ended. */
final class TaskTransaction implements TransactionSynchronization {

    private final TaskLog log;
    private final Thread thread = Thread.currentThread();
    private final List<Object> resources =
            List.copyOf(TransactionSynchronizationManager.getResourceMap().values());
    private final List<TaskEntry> entries = new ArrayList<>();
    private final Map<Object, Integer> sizeAtSavepoint = new IdentityHashMap<>();
    private boolean hasEnded;

    private TaskTransaction(TaskLog log) {
        this.log = log;
    }

    /** Null if the thread has no transaction. */
    static @Nullable TaskTransaction current(TaskLog log) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()) {
            return null;
        }
        for (TransactionSynchronization each : TransactionSynchronizationManager.getSynchronizations()) {
            if (each instanceof TaskTransaction registered && registered.log == log) {
                return registered;
            }
        }
        TaskTransaction created = new TaskTransaction(log);
        TransactionSynchronizationManager.registerSynchronization(created);
        return created;
    }

    void add(TaskEntry entry) {
        entries.add(entry);
        entry.isInOwnTransaction = this::isOwn;
    }

    /** A method that fails inside the transaction of a test can only mark that transaction for its rollback. */
    private boolean isOwn() {
        return Thread.currentThread() == thread
                && !hasEnded
                && resources.stream()
                        .noneMatch(each -> each instanceof ResourceHolderSupport holder && holder.isRollbackOnly());
    }

    @Override
    public void savepoint(Object savepoint) {
        sizeAtSavepoint.put(savepoint, entries.size());
    }

    /** An unknown savepoint is older than the first task. */
    @Override
    public void savepointRollback(Object savepoint) {
        endFrom(Math.min(sizeAtSavepoint.getOrDefault(savepoint, 0), entries.size()), false);
    }

    @Override
    public void afterCompletion(int status) {
        hasEnded = true;
        endFrom(0, status == STATUS_COMMITTED);
    }

    private void endFrom(int first, boolean isCommitted) {
        List<TaskEntry> ended = entries.subList(first, entries.size());
        synchronized (log) {
            for (TaskEntry entry : ended) {
                entry.isCommitted = isCommitted;
                if (!isCommitted && entry.state == State.UNCOMMITTED) {
                    entry.state = State.ROLLED_BACK;
                }
            }
        }
        ended.clear();
    }
}
