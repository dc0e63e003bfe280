package dev.inlay.internal.state;

import dev.inlay.state.StateStore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.context.ContextView;

/**
 * One save of an actor in a transaction of the application. The save hands its statements to that transaction, which may be bound to a
 * thread, and ends with its commit. So the fence treats a rollback as it treats any other failed write. Thread-safe.
 */
public final class JoinedSave {

    private final SqlTransaction transaction;
    private final StateStore joined;
    private final Sinks.One<Mono<Void>> statements = Sinks.one();
    private final Sinks.Empty<Void> commit = Sinks.empty();

    /** @param joined the store in that transaction */
    JoinedSave(SqlTransaction transaction, StateStore joined) {
        this.transaction = transaction;
        this.joined = joined;
    }

    /** Null unless the subscriber is a write that {@link #include} has returned. */
    public static @Nullable JoinedSave of(ContextView subscriber) {
        return subscriber.getOrDefault(JoinedSave.class, null);
    }

    /** Lets a change of the actor's state take part in the transaction. Ends with the commit, also if the change is empty. */
    public Mono<Void> include(Mono<Void> change) {
        return change.contextWrite(context -> context.put(JoinedSave.class, this))
                .then(Mono.defer(() -> {
                    statements.tryEmitValue(Mono.empty());
                    return commit.asMono();
                }));
    }

    /** Hands a write to the transaction, and ends with its commit. An attempt is repeated only after a failure, so a repetition fails, too. */
    public Mono<Void> write(Function<StateStore, Mono<Void>> write) {
        return Mono.defer(() ->
                statements.tryEmitValue(Mono.defer(() -> write.apply(joined))).isSuccess()
                        ? commit.asMono()
                        : commit.asMono().onErrorMap(JoinedSave::rolledBack));
    }

    /** Waits for the statements of the save, and executes them. To be subscribed to in the transaction. */
    public Mono<Void> execute() {
        return transaction
                .await(statements.asMono())
                .flatMap(Function.identity())
                .doOnError(this::fail)
                .then(transaction.afterRollback(() -> fail(rolledBack(null))));
    }

    /** Fails if the transaction is known not to have committed. */
    public Mono<Void> checkNotFailed() {
        return Mono.firstWithSignal(commit.asMono(), Mono.empty());
    }

    private static IllegalStateException rolledBack(@Nullable Throwable cause) {
        return new IllegalStateException("the transaction of the actor's method was rolled back", cause);
    }

    /** The transaction has ended, and has committed unless it has reported a rollback. */
    public void transactionEnded() {
        commit.tryEmitEmpty();
    }

    /** Ends both the save and {@link #execute}, whichever waits. */
    public void fail(Throwable error) {
        statements.tryEmitError(error);
        commit.tryEmitError(error);
    }
}
