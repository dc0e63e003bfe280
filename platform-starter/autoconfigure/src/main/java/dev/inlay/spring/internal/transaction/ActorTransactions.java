package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.actor.JoinableTurn;
import dev.inlay.internal.pubsub.TurnMessages;
import dev.inlay.internal.state.SqlTransaction;
import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.internal.support.DetachedScheduler;
import java.util.List;
import java.util.concurrent.Future;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/** The innermost advice of an actor's proxy: saves the turn in the transaction of the actor's method, when that method has succeeded. */
final class ActorTransactions implements ActorAdvice, MethodInterceptor {

    private final CallerTransactions transactions;

    ActorTransactions(CallerTransactions transactions) {
        this.transactions = transactions;
    }

    @Override
    public void addTo(Object actor) {
        if (AopProxyUtils.getSingletonTarget(actor) instanceof Advised inner) {
            addTo(inner);
        } else if (actor instanceof Advised proxy && !proxy.isFrozen()) {
            proxy.addAdvice(this);
        }
    }

    /** The rollback of a caller's transaction would take back the rows of the actor, but not its state. */
    @Override
    public Mono<Object> isolate(Mono<Object> call) {
        Mono<Object> own = call.contextWrite(
                context -> context.hasKey(TransactionContext.class) ? withoutTransaction(context) : context);
        // A JDBC transaction is bound to the thread of the caller.
        return Mono.defer(() -> TransactionSynchronizationManager.isActualTransactionActive()
                ? own.subscribeOn(DetachedScheduler.INSTANCE)
                : own);
    }

    /** Spring's other key is a class of the same package that is not public. */
    private static Context withoutTransaction(Context context) {
        return context.stream()
                .map(entry -> entry.getKey())
                .filter(key -> key instanceof Class<?> type
                        && type.getPackageName().equals(TransactionContext.class.getPackageName()))
                .reduce(context, Context::delete, (_, last) -> last);
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        Object result = invocation.proceed();
        if (result instanceof Mono<?> mono) {
            return mono.singleOptional().delayUntil(_ -> saveReactively()).flatMap(Mono::justOrEmpty);
        }
        ReactiveAdapter adapter = result == null
                ? null
                : ReactiveAdapterRegistry.getSharedInstance().getAdapter(result.getClass());
        if (adapter != null && adapter.isMultiValue()) {
            return adapter.fromPublisher(Flux.from(adapter.toPublisher(result))
                    .concatWith(saveReactively().then(Mono.empty())));
        }
        boolean isDone = !(result instanceof Future<?> future) || future.state() == Future.State.SUCCESS;
        if (isDone
                && TurnMessages.of(Context.empty()) instanceof JoinableTurn turn
                && turn.mayHaveChanges()
                && CallerTransaction.prepareCommit()) {
            BlockingCalls.await(
                    save(turn, Context.empty(), BlockingJdbcTransaction.class), "the save of an actor", "R2DBC");
        }
        return result;
    }

    private Mono<Void> saveReactively() {
        return Mono.deferContextual(subscriber -> subscriber.hasKey(TransactionContext.class)
                        && TurnMessages.of(subscriber) instanceof JoinableTurn turn
                        && turn.mayHaveChanges()
                ? CallerTransaction.isInAny()
                        .filter(isWritable -> isWritable)
                        .flatMap(_ -> save(turn, subscriber, R2dbcTransaction.class))
                : Mono.empty());
    }

    private Mono<Void> save(JoinableTurn turn, ContextView subscriber, Class<? extends SqlTransaction> kind) {
        Mono<List<SqlTransaction>> open = transactions.of(subscriber);
        return open == null
                ? Mono.empty()
                : open.map(all -> all.stream().filter(kind::isInstance).toList())
                        .filter(own -> !own.isEmpty())
                        .flatMap(turn::saveIn);
    }
}
