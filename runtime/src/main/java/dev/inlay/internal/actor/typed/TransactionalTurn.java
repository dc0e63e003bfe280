package dev.inlay.internal.actor.typed;

import dev.inlay.internal.actor.JoinableActorState;
import dev.inlay.internal.actor.JoinableTurn;
import dev.inlay.internal.state.JoinedSave;
import dev.inlay.internal.state.SqlTransaction;
import dev.inlay.pubsub.PublishRequest;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A turn whose method may have a database transaction. If the state of actors is in that database, the changes of the turn commit with the
 * transaction. What the turn changes later, as in a listener of that commit, is saved at the end of the call. Thread-safe.
 */
final class TransactionalTurn implements JoinableTurn {

    private final ActorMemory memory;
    private final JoinableActorState store;
    private final Function<JoinedSave, Mono<Void>> save;

    private volatile @Nullable Saving saving;
    private volatile boolean hasFailedToSave;
    private volatile boolean isCancelled;

    /** @param done ends after the commit */
    private record Saving(JoinedSave joined, CompletableFuture<Void> done) {}

    /** @param save takes the changes from the memory when it is called, and saves them when its result is subscribed to */
    TransactionalTurn(ActorMemory memory, JoinableActorState store, Function<JoinedSave, Mono<Void>> save) {
        this.memory = memory;
        this.store = store;
        this.save = save;
    }

    @Override
    public void accept(PublishRequest message) {
        memory.addMessage(message);
    }

    @Override
    public boolean mayHaveChanges() {
        return saving != null || memory.mayHaveChanges();
    }

    @Override
    public Mono<Void> saveIn(List<SqlTransaction> open) {
        Saving earlier = saving;
        // Advice has called the method again. After a rollback, the memory is ahead of the store.
        return earlier == null
                ? store.join(open).flatMap(this::begin)
                : earlier.joined().checkNotFailed();
    }

    private Mono<Void> begin(JoinedSave joined) {
        // The method may have ignored its interrupt, and the actor may have a later turn by now.
        if (isCancelled) {
            return Mono.error(cancellation());
        }
        saving = new Saving(joined, save.apply(joined).doOnError(joined::fail).toFuture());
        return joined.execute().doOnError(_ -> hasFailedToSave = true);
    }

    /** Whether the changes have left the memory, which therefore differs from the store if the call fails. */
    boolean hasTakenChanges() {
        return saving != null;
    }

    /** Lets the call of the method end with the save. Fails with {@link MethodFailure} unless the save is the cause. */
    Mono<Object> around(Mono<Object> method) {
        return method.onErrorResume(error -> afterFailure(error).then(Mono.error(MethodFailure.of(error))))
                .singleOptional()
                .delayUntil(_ -> afterSuccess())
                .flatMap(Mono::justOrEmpty)
                .doOnCancel(this::cancel);
    }

    private Mono<Void> afterSuccess() {
        Saving current = saving;
        if (current == null) {
            return Mono.empty();
        }
        current.joined().transactionEnded();
        return Mono.fromFuture(current.done());
    }

    private Mono<Void> afterFailure(Throwable error) {
        Saving current = saving;
        if (current == null) {
            return Mono.empty();
        }
        // Not the method's own exception, which could look like a rejection by the store, although the commit may have
        // happened.
        current.joined().fail(new IllegalStateException("the commit of the actor's method has failed", error));
        return Mono.fromFuture(current.done()).onErrorComplete(_ -> !hasFailedToSave);
    }

    private static CancellationException cancellation() {
        return new CancellationException("the call of the actor was cancelled");
    }

    private void cancel() {
        isCancelled = true;
        Saving current = saving;
        if (current != null) {
            current.done().cancel(false);
            current.joined().fail(cancellation());
        }
    }
}
