package dev.inlay.spring.internal.transaction;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the transaction of a caller, which belongs to its thread or to its Reactor context. */
public final class CallerTransaction {

    private CallerTransaction() {}

    /**
     * The table in the database of the innermost transaction; if it is missing, that of a transaction around it. Empty if the caller
     * is in no transaction of these databases. Stays on the caller's thread.
     */
    public static <T> Mono<T> choose(List<T> tables, Function<T, SqlDatabase> database, Predicate<T> isMissing) {
        return Flux.fromIterable(tables)
                .filterWhen(table -> database.apply(table).isInTransaction())
                .collectList()
                .flatMap(active -> {
                    Flux<T> usable = Flux.fromIterable(active).filter(isMissing.negate());
                    return active.size() < 2
                            ? Mono.justOrEmpty(active.stream().findFirst())
                            : usable.filterWhen(table -> database.apply(table).isInInnermostTransaction())
                                    .switchIfEmpty(usable)
                                    .next()
                                    .defaultIfEmpty(active.get(0));
                });
    }

    /** Reads in the caller's transaction, which a query of R2DBC does anyway. */
    public static <T> Mono<List<T>> query(
            SqlDatabase database, String statement, Map<String, ?> values, Function<SqlDatabase.Row, T> reader) {
        return database instanceof JdbcDatabase jdbc
                ? jdbc.queryInTransaction(statement, values, reader)
                : database.query(statement, values, reader);
    }

    /** Whether the caller is in a transaction that may write. Does not ask the databases, because their beans may depend on the client. */
    public static Mono<Boolean> isInAny() {
        return ThreadTransaction.isWritable()
                ? Mono.just(true)
                : TransactionSynchronizationManager.forCurrentTransaction()
                        .map(transaction -> transaction.isActualTransactionActive()
                                && transaction.isSynchronizationActive()
                                && !transaction.isCurrentTransactionReadOnly())
                        .onErrorReturn(NoTransactionException.class, false);
    }

    /**
     * Whether the thread's transaction has begun with the current transactional method, may write, and is not marked for a rollback.
     * If so, JPA writes its changes now, so that a violated constraint fails before whatever follows.
     */
    public static boolean prepareCommit() {
        if (!ThreadTransaction.isWritable()) {
            return false;
        }
        TransactionStatus status;
        try {
            status = TransactionAspectSupport.currentTransactionStatus();
        } catch (NoTransactionException ofOtherAdvice) {
            return false;
        }
        if (!status.isNewTransaction() || status.isRollbackOnly()) {
            return false;
        }
        if (org.springframework.transaction.support.TransactionSynchronizationManager.getResourceMap().values().stream()
                .anyMatch(EntityManagers::flushesAtCommit)) {
            status.flush();
        }
        return true;
    }

    /** The participant of this type in the caller's innermost transaction. Empty if there is none that may write. */
    static <P extends TransactionParticipant> Mono<P> participant(Class<P> type, Supplier<P> factory) {
        return Mono.defer(() -> ThreadTransaction.isWritable()
                ? Mono.just(ThreadParticipation.of(type, factory))
                : isInAny().flatMap(isOpen -> isOpen ? ReactiveParticipation.of(type, factory) : Mono.empty()));
    }

    /** Runs an action that does not block if the caller's transaction is rolled back, also to a savepoint of JDBC. */
    public static Mono<Void> afterRollback(Runnable undo) {
        return participant(TransactionActions.AfterRollback.class, TransactionActions.AfterRollback::new)
                .doOnNext(actions -> actions.add(undo))
                .then();
    }
}
