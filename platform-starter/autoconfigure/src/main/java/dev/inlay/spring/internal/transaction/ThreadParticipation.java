package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.support.BlockingCalls;
import java.util.function.Supplier;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

/** Connects a participant with the transaction of a thread. */
final class ThreadParticipation implements TransactionSynchronization {

    private final TransactionParticipant participant;
    private boolean hasEnded;

    private ThreadParticipation(TransactionParticipant participant) {
        this.participant = participant;
    }

    /** The transaction's participant of this type, which the first call creates. */
    static <P extends TransactionParticipant> P of(Class<P> type, Supplier<P> factory) {
        for (TransactionSynchronization each : TransactionSynchronizationManager.getSynchronizations()) {
            if (each instanceof ThreadParticipation registered
                    && !registered.hasEnded
                    && type.isInstance(registered.participant)) {
                return type.cast(registered.participant);
            }
        }
        P created = factory.get();
        TransactionSynchronizationManager.registerSynchronization(new ThreadParticipation(created));
        return created;
    }

    @Override
    public void savepoint(Object savepoint) {
        participant.savepoint(savepoint);
    }

    @Override
    public void savepointRollback(Object savepoint) {
        participant.savepointRollback(savepoint);
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        participant.beforeCommit();
    }

    @Override
    public void afterCommit() {
        afterCompletion(STATUS_COMMITTED);
    }

    @Override
    public void afterCompletion(int status) {
        if (hasEnded) {
            return;
        }
        hasEnded = true;
        Mono<Void> rest = participant.ended(status == STATUS_COMMITTED);
        // A thread that must not block may end a transaction that leaves nothing to wait for.
        if (!rest.equals(Mono.empty())) {
            // The interrupt of a stopped run must not keep the participant from cleaning up.
            BlockingCalls.awaitDespiteInterrupt(rest, "the end of a JDBC transaction", "R2DBC");
        }
    }

    @Override
    public int getOrder() {
        return participant.order();
    }
}
