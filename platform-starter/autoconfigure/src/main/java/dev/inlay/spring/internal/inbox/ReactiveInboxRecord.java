package dev.inlay.spring.internal.inbox;

import dev.inlay.spring.internal.transaction.ReactiveParticipation;
import dev.inlay.spring.internal.transaction.TransactionParticipant;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

/**
 * Shows that a reactive transaction has recorded an event in the inbox. Spring asks the rollback rules without the subscriber's context. The
 * only object that the rules of one call share with its transaction is the name, so {@code AttemptRollback} makes one for each call. Thread-safe.
 */
public final class ReactiveInboxRecord implements TransactionParticipant {

    private static final Map<String, ReactiveInboxRecord> BY_NAME =
            Collections.synchronizedMap(new IdentityHashMap<>());

    private final String name;
    private volatile @Nullable RuntimeException refusal;

    private ReactiveInboxRecord(String name) {
        this.name = name;
    }

    /** For the subscriber's transaction. One without a name is that of an operator, which every exception rolls back. */
    public static Mono<Void> note() {
        return TransactionSynchronizationManager.forCurrentTransaction()
                .mapNotNull(TransactionSynchronizationManager::getCurrentTransactionName)
                .flatMap(name ->
                        ReactiveParticipation.of(ReactiveInboxRecord.class, () -> new ReactiveInboxRecord(name)))
                .doOnNext(record -> BY_NAME.put(record.name, record))
                .onErrorComplete(NoTransactionException.class)
                .then();
    }

    /** Null unless the transaction that has begun with this very object as its name has a record. */
    public static @Nullable ReactiveInboxRecord of(String name) {
        return BY_NAME.get(name);
    }

    public void refuseCommit(RuntimeException reason) {
        refusal = reason;
    }

    @Override
    public void beforeCommit() {
        if (refusal instanceof RuntimeException reason) {
            throw reason;
        }
    }

    @Override
    public Mono<Void> ended(boolean isCommitted) {
        BY_NAME.remove(name, this);
        return Mono.empty();
    }
}
