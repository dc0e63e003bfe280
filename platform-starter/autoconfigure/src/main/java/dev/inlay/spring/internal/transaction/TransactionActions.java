package dev.inlay.spring.internal.transaction;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.core.Ordered;
import reactor.core.publisher.Mono;

/**
 * What waits for the end of a transaction. The actions share one participant, because Spring sorts all synchronizations for each lookup,
 * which would take quadratic time in a transaction with thousands of events. Thread-safe.
 */
abstract sealed class TransactionActions implements TransactionParticipant {

    private final List<Runnable> actions = new ArrayList<>();
    private final Map<Object, Integer> sizeAtSavepoint = new IdentityHashMap<>();

    synchronized void add(Runnable action) {
        actions.add(action);
    }

    @Override
    public synchronized void savepoint(Object savepoint) {
        sizeAtSavepoint.put(savepoint, actions.size());
    }

    /** An unknown savepoint is older than the first action. */
    @Override
    public synchronized void savepointRollback(Object savepoint) {
        run(takeFrom(sizeAtSavepoint.getOrDefault(savepoint, 0)), false);
    }

    @Override
    public Mono<Void> ended(boolean isCommitted) {
        run(takeFrom(0), isCommitted);
        return Mono.empty();
    }

    private synchronized List<Runnable> takeFrom(int index) {
        List<Runnable> rest = actions.subList(Math.min(index, actions.size()), actions.size());
        List<Runnable> taken = List.copyOf(rest);
        rest.clear();
        return taken;
    }

    abstract void run(List<Runnable> due, boolean isCommitted);

    /** What follows the commit. */
    static final class AfterCommit extends TransactionActions {

        @Override
        void run(List<Runnable> due, boolean isCommitted) {
            if (isCommitted) {
                due.forEach(Runnable::run);
            }
        }

        /** A receiver must find the locks of the transaction released, and the ordered callbacks of the application done. */
        @Override
        public int order() {
            return Ordered.LOWEST_PRECEDENCE;
        }
    }

    /** Undoes the changes that a transaction has made outside of its database, the last one first. */
    static final class AfterRollback extends TransactionActions {

        @Override
        void run(List<Runnable> due, boolean isCommitted) {
            if (!isCommitted) {
                due.reversed().forEach(Runnable::run);
            }
        }
    }
}
