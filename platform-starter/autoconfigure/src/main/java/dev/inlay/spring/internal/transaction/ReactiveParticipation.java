package dev.inlay.spring.internal.transaction;

import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.core.Ordered;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

/**
 * Connects a participant with a reactive transaction. The participant is bound as a resource, because a lookup among the synchronizations
 * would sort one for each stored event.
 */
public final class ReactiveParticipation implements TransactionSynchronization, Ordered {

    private final TransactionSynchronizationManager transaction;
    private final TransactionParticipant participant;
    private volatile boolean hasEnded;

    private ReactiveParticipation(TransactionSynchronizationManager transaction, TransactionParticipant participant) {
        this.transaction = transaction;
        this.participant = participant;
    }

    /** The participant of this type in the subscriber's transaction, which the first call creates. */
    public static <P extends TransactionParticipant> Mono<P> of(Class<P> type, Supplier<P> factory) {
        return TransactionSynchronizationManager.forCurrentTransaction().map(transaction -> {
            if (!transaction.hasResource(type)) {
                P created = factory.get();
                transaction.registerSynchronization(new ReactiveParticipation(transaction, created));
                transaction.bindResource(type, created);
            }
            return type.cast(Objects.requireNonNull(transaction.getResource(type)));
        });
    }

    @Override
    public Mono<Void> suspend() {
        return Mono.fromRunnable(() -> transaction.unbindResourceIfPossible(participant.getClass()));
    }

    @Override
    public Mono<Void> resume() {
        return Mono.fromRunnable(() -> transaction.bindResource(participant.getClass(), participant));
    }

    @Override
    public Mono<Void> beforeCommit(boolean readOnly) {
        return Mono.fromRunnable(participant::beforeCommit);
    }

    @Override
    public Mono<Void> afterCommit() {
        return afterCompletion(STATUS_COMMITTED);
    }

    @Override
    public Mono<Void> afterCompletion(int status) {
        return Mono.defer(() -> {
            if (hasEnded) {
                return Mono.empty();
            }
            hasEnded = true;
            return suspend().then(participant.ended(status == STATUS_COMMITTED));
        });
    }

    @Override
    public int getOrder() {
        return participant.order();
    }
}
