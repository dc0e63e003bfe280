package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.state.SqlTransaction;
import dev.inlay.internal.state.TransactionalClients;
import dev.inlay.spring.internal.LateLookup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Finds the transactions that a caller is in. */
final class CallerTransactions implements TransactionalClients.Transactions, SmartInitializingSingleton {

    /** The databases of one driver API. */
    interface Databases {
        Stream<TransactionSource> all();
    }

    /** Looked up late, because a transaction manager may depend on a bean that uses state, such as an entity listener. */
    private final Supplier<List<TransactionSource>> sources;

    CallerTransactions(ObjectProvider<Databases> databases) {
        this.sources = new LateLookup<>(
                () -> databases.orderedStream().flatMap(Databases::all).toList());
    }

    /** The first call may come from an event loop, which must not create beans. */
    @Override
    public void afterSingletonsInstantiated() {
        List<TransactionSource> unused = sources.get();
    }

    /** The innermost first. */
    @Override
    public @Nullable Mono<List<SqlTransaction>> of(ContextView subscriber) {
        // Asking each database would slow down the calls outside of transactions.
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                && !subscriber.hasKey(TransactionContext.class)) {
            return null;
        }
        List<SqlTransaction> open = new ArrayList<>();
        return Flux.fromIterable(sources.get())
                .concatMap(source -> source.transaction()
                        .flatMap(transaction -> source.isInnermost()
                                .doOnNext(isInnermost -> open.add(isInnermost ? 0 : open.size(), transaction))))
                .then(Mono.defer(() -> open.isEmpty()
                        ? CallerTransaction.isInAny().filter(isOpen -> isOpen).map(isOpen -> open)
                        : Mono.just(open)));
    }
}
