package dev.inlay.internal.call;

import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The open transactions of a {@link SupervisedRun}, wherever they have begun. A statement ignores an interrupt, and a method may catch
 * one, so a stop cancels their statements and vetoes their commits. A transaction that begins after the stop may commit, so that the
 * method can record its failure. Thread-safe.
 */
public final class RunTransactions {

    private static final Pattern GENERATED_SUFFIX = Pattern.compile("\\$\\$[^.]*");

    private final SupervisedRun run;
    private final Map<Object, Open> open = new ConcurrentHashMap<>();

    // Of the last transaction of the method itself. Advice around it may call it again.
    private volatile boolean hasThrown;
    private volatile boolean isDiscarded;

    private volatile boolean isWoven;
    private volatile boolean hasCommitted;

    /** One transaction. Its lock keeps the connection from returning to the pool while a cancellation is on its way. */
    public static final class Open {

        private final boolean isOwn;
        private final boolean recordsFailure;
        private final ReentrantLock lock = new ReentrantLock();
        private volatile @Nullable Runnable cancelStatement;
        private boolean hasAllWork;
        private boolean mayWrite;
        private Runnable afterCommit = () -> {};

        private Open(boolean isOwn, boolean recordsFailure) {
            this.isOwn = isOwn;
            this.recordsFailure = recordsFailure;
        }

        /** @param cancel may block; null before the transaction ends */
        public void setCancellation(@Nullable Runnable cancel) {
            lock.lock();
            try {
                cancelStatement = cancel;
            } finally {
                lock.unlock();
            }
        }

        private void cancelStatement() {
            lock.lock();
            try {
                Runnable cancel = cancelStatement;
                if (cancel != null) {
                    cancel.run();
                }
            } finally {
                lock.unlock();
            }
        }

        /** Whether it is the transaction of the method that Inlay has called. */
        public boolean isOwn() {
            return isOwn;
        }

        /** Whether it is the transaction of the method, and the method has succeeded. */
        public boolean hasAllWork() {
            return hasAllWork;
        }

        /** The transaction is not read-only. */
        public void markWritable() {
            mayWrite = true;
        }

        public void afterCommit(Runnable action) {
            afterCommit = action;
        }
    }

    RunTransactions(SupervisedRun run) {
        this.run = run;
    }

    /** @param name Spring names a transaction after its method. That of the run itself records no failure, even if it begins late */
    public void beforeBegin(Object transaction, String name) {
        // Inside of the method's transaction, the same name is that of an overload.
        boolean isOwn = isOwn(name) && open.values().stream().noneMatch(Open::isOwn);
        if (isOwn) {
            hasThrown = false;
            isDiscarded = false;
            hasCommitted = false;
        }
        open.put(transaction, new Open(isOwn, run.stopOrder() != null && !isOwn));
    }

    /** A transactional method has thrown an exception. Returns whether it has the name of the run's method. */
    public boolean noteFailure(String name) {
        boolean isOwn = isOwn(name);
        if (isOwn) {
            hasThrown = true;
        }
        return isOwn;
    }

    /** For a transaction that may write. After an exception, the advice around the method decides whether the run has failed. */
    public void beforeRollback(Open transaction) {
        if (transaction.isOwn) {
            isDiscarded = !hasThrown;
        }
    }

    /** @throws IllegalStateException if the method has returned normally, but has marked its transaction for a rollback */
    void checkNotDiscarded() {
        if (isDiscarded) {
            throw discarded(run.name());
        }
    }

    /** The failure of a method that has returned normally, but has marked its transaction for a rollback. */
    public static IllegalStateException discarded(String method) {
        return new IllegalStateException(
                method + " has returned, but its transaction was marked rollback-only, so none of its"
                        + " changes are committed (cure: to end without changes, return before making them, or make them in a service with"
                        + " a transaction of its own)");
    }

    /** The name of the run lacks the package, the classes around a nested one, and the suffix of a class with {@code @Configuration}. */
    private boolean isOwn(String qualified) {
        String name =
                qualified.contains("$$") ? GENERATED_SUFFIX.matcher(qualified).replaceFirst("") : qualified;
        return name.endsWith("." + run.name()) || name.endsWith("$" + run.name()) || name.equals(run.name());
    }

    /** Whether the last transaction of the method itself has committed, and was not read-only. */
    public boolean hasCommitted() {
        return hasCommitted;
    }

    /** Whether no transaction is open. */
    public boolean isEmpty() {
        return open.isEmpty();
    }

    /** Null if it has not begun in this run. */
    public @Nullable Open find(Object transaction) {
        return open.get(transaction);
    }

    /** The method has returned normally, and its transaction advice has not yet. */
    public void methodSucceeded() {
        if (open.size() == 1) {
            open.values().forEach(own -> own.hasAllWork = true);
        }
    }

    /** No proxy will call {@link #methodSucceeded}, so the method has succeeded if its transaction commits without an exception. */
    public void expectWovenTransaction() {
        isWoven = true;
    }

    /** @throws CancellationException if the transaction must not commit */
    public void checkCommit(Open transaction) {
        if (isWoven && transaction.isOwn && !hasThrown) {
            methodSucceeded();
        }
        RunStop stop = run.stopOrder();
        if (stop != null && isVetoed(transaction, stop)) {
            // Spring does not announce the rollback that follows, and a cancellation must not hit it.
            transaction.setCancellation(null);
            throw new CancellationException("the transaction is rolled back, because " + run.name() + " was stopped: "
                    + stop.reason().getMessage());
        }
    }

    private static boolean isVetoed(Open transaction, RunStop stop) {
        return !transaction.recordsFailure || !stop.cause().allowsLaterCommits();
    }

    public void ended(Object transaction, boolean isCommitted) {
        Open ended = open.remove(transaction);
        if (ended != null) {
            ended.setCancellation(null);
            if (isCommitted) {
                if (ended.isOwn && ended.mayWrite) {
                    hasCommitted = true;
                }
                ended.afterCommit.run();
            }
        }
    }

    /** May block. */
    void cancelStatements(RunStop stop) {
        open.values().stream().filter(each -> isVetoed(each, stop)).forEach(Open::cancelStatement);
    }
}
