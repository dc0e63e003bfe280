package dev.inlay.spring.outbox;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** Undoes the changes that a transaction has made outside of its database, the last one first. Thread-safe. */
final class RollbackActions implements TransactionParticipant {

    private final List<Runnable> actions = new ArrayList<>();
    private final Map<Object, Integer> sizeAtSavepoint = new IdentityHashMap<>();

    synchronized void add(Runnable undo) {
        actions.add(undo);
    }

    @Override
    public synchronized void savepoint(Object savepoint) {
        sizeAtSavepoint.put(savepoint, actions.size());
    }

    /** An unknown savepoint is older than the first action. */
    @Override
    public synchronized void savepointRollback(Object savepoint) {
        undoUntil(sizeAtSavepoint.getOrDefault(savepoint, 0));
    }

    @Override
    public Mono<Void> ended(boolean isCommitted) {
        return isCommitted ? Mono.empty() : Mono.fromRunnable(() -> undoUntil(0));
    }

    private synchronized void undoUntil(int size) {
        while (actions.size() > size) {
            actions.removeLast().run();
        }
    }
}
