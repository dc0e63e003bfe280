package dev.inlay.spring.outbox;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

/**
 * {@link TransactionStarts} for the subscriber's transaction. It is bound as a resource, because a lookup among the synchronizations would
 * sort one for each stored event.
 */
final class ReactiveTransactionStarts implements TransactionSynchronization {

    private static final Object KEY = new Object();

    private final TransactionSynchronizationManager transaction;
    private final Map<String, byte[]> starts = new ConcurrentHashMap<>();

    private ReactiveTransactionStarts(TransactionSynchronizationManager transaction) {
        this.transaction = transaction;
    }

    static Mono<Void> remember(String id, byte[] start) {
        return TransactionSynchronizationManager.forCurrentTransaction()
                .doOnNext(transaction -> boundTo(transaction).starts.putIfAbsent(id, start))
                .then();
    }

    static Mono<byte[]> find(String id) {
        return TransactionSynchronizationManager.forCurrentTransaction()
                .mapNotNull(transaction -> transaction.getResource(KEY) instanceof ReactiveTransactionStarts bound
                        ? bound.starts.get(id)
                        : null);
    }

    private static ReactiveTransactionStarts boundTo(TransactionSynchronizationManager transaction) {
        if (transaction.getResource(KEY) instanceof ReactiveTransactionStarts bound) {
            return bound;
        }
        ReactiveTransactionStarts created = new ReactiveTransactionStarts(transaction);
        transaction.registerSynchronization(created);
        transaction.bindResource(KEY, created);
        return created;
    }

    @Override
    public Mono<Void> suspend() {
        return Mono.fromRunnable(() -> transaction.unbindResourceIfPossible(KEY));
    }

    @Override
    public Mono<Void> resume() {
        return Mono.fromRunnable(() -> transaction.bindResource(KEY, this));
    }

    @Override
    public Mono<Void> afterCompletion(int status) {
        return suspend();
    }
}
