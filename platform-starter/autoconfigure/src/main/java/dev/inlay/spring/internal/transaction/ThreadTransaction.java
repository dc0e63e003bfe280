package dev.inlay.spring.internal.transaction;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.support.ResourceHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * What Spring does not tell about the innermost transaction of a thread: whose it is, and whether it has ended. As a
 * synchronization, it is suspended and resumed with its transaction.
 */
public final class ThreadTransaction implements TransactionSynchronization, PriorityOrdered {

    /**
     * The holders of the connections whose transactions have ended. Spring drops the synchronizations before {@code afterCompletion}, but
     * leaves the connection bound, so a {@code @Transactional} method that is called there takes part in a transaction that nobody will commit.
     * Weak, because no callback follows the last one of the application.
     */
    private static final ThreadLocal<Set<Object>> ENDED =
            ThreadLocal.withInitial(() -> Collections.newSetFromMap(new WeakHashMap<>()));

    private final @Nullable DataSource dataSource;
    private final boolean isGlobal;
    private final @Nullable Object connectionHolder;
    private final @Nullable Object entityManagerHolder;
    private boolean isCompleting;
    private boolean isCommitted;
    private boolean hasInboxRecord;
    private boolean hasDeadlock;
    private @Nullable RuntimeException refusal;

    private ThreadTransaction(
            @Nullable DataSource dataSource, @Nullable Object entityManagerFactory, boolean isGlobal) {
        this.dataSource = dataSource;
        this.isGlobal = isGlobal;
        this.connectionHolder = resourceOf(dataSource);
        this.entityManagerHolder = resourceOf(entityManagerFactory);
    }

    private static @Nullable Object resourceOf(@Nullable Object key) {
        return key == null ? null : TransactionSynchronizationManager.getResource(key);
    }

    /**
     * Marks the transaction that the thread has just begun.
     *
     * @param dataSource that of the transaction manager, if it has one
     * @param entityManagerFactory null without JPA
     * @param isGlobal whether it is a transaction of JTA
     */
    static void begin(@Nullable DataSource dataSource, @Nullable Object entityManagerFactory, boolean isGlobal) {
        ThreadTransaction begun = new ThreadTransaction(dataSource, entityManagerFactory, isGlobal);
        // A holder that the application has bound serves several transactions.
        ENDED.get().remove(begun.connectionHolder);
        TransactionSynchronizationManager.registerSynchronization(begun);
    }

    /** Null if there is none, or if the {@link TransactionTracker} has not seen it begin. */
    public static @Nullable ThreadTransaction current() {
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
    public static boolean isWritable() {
        return isOpen() && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
    }

    /** Whether the thread is in a transaction. For Spring, it is still active in {@code afterCommit}. */
    static boolean isOpen() {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()) {
            return false;
        }
        ThreadTransaction current = current();
        return current == null
                ? TransactionSynchronizationManager.getResourceMap().values().stream()
                        .noneMatch(ThreadTransaction::hasEnded)
                : !current.isCommitted && !current.isEndedByJpa();
    }

    /** Whether a resource of the thread holds the connection of a transaction that has ended. */
    static boolean hasEnded(Object resource) {
        return resource instanceof ResourceHolder && ENDED.get().contains(resource);
    }

    /** Hibernate calls its own listeners after the commit, before Spring learns of it. */
    private boolean isEndedByJpa() {
        return isCompleting
                && entityManagerHolder != null
                && Boolean.FALSE.equals(EntityManagers.property(entityManagerHolder, "transaction.active"));
    }

    public void noteInboxRecord() {
        hasInboxRecord = true;
    }

    boolean hasInboxRecord() {
        return hasInboxRecord;
    }

    void noteDeadlock() {
        hasDeadlock = true;
    }

    /** Whether MySQL has rolled it back. */
    boolean hasDeadlock() {
        return hasDeadlock;
    }

    void refuseCommit(RuntimeException reason) {
        refusal = reason;
    }

    boolean isGlobal() {
        return isGlobal;
    }

    boolean isOf(DataSource candidate) {
        return candidate.equals(dataSource);
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        if (refusal != null) {
            throw refusal;
        }
    }

    @Override
    public void beforeCompletion() {
        isCompleting = true;
    }

    @Override
    public void afterCommit() {
        isCommitted = true;
        markEnded();
    }

    @Override
    public void afterCompletion(int status) {
        markEnded();
    }

    private void markEnded() {
        if (connectionHolder != null) {
            ENDED.get().add(connectionHolder);
        }
    }

    /** Before the application's synchronizations, which may publish. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
