package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.state.SqlTransaction;
import dev.inlay.spring.internal.sql.R2dbcSql;
import reactor.core.publisher.Mono;

/** The transaction in the Reactor context of the subscriber. */
final class R2dbcTransaction extends R2dbcSql implements SqlTransaction {

    private final R2dbcDatabase database;

    private R2dbcTransaction(R2dbcDatabase database) {
        super(database.connections());
        this.database = database;
    }

    static TransactionSource source(R2dbcDatabase database) {
        SqlTransaction transaction = new R2dbcTransaction(database);
        return new TransactionSource(
                database.isInAnyTransaction().filter(isOpen -> isOpen).map(isOpen -> transaction),
                database.isInInnermostTransaction());
    }

    @Override
    public Mono<String> product() {
        return database.product();
    }

    /** The context is the same on every thread. */
    @Override
    public <T> Mono<T> await(Mono<T> work) {
        return work;
    }

    @Override
    public Mono<Void> afterRollback(Runnable undo) {
        return CallerTransaction.afterRollback(undo);
    }
}
