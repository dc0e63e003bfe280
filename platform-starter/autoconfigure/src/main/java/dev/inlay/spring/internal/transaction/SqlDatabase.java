package dev.inlay.spring.internal.transaction;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * The application's database, through JDBC or R2DBC. Statements have named parameters, as {@code :id}; a list becomes several.
 * Thread-safe.
 */
public interface SqlDatabase {

    /** The limit for a statement outside of the caller's transactions: a server that has vanished would not end it. */
    Duration TIMEOUT = Duration.ofSeconds(30);

    /**
     * Whether it is the only or the primary one of the application. In others, tables are only created if the application asks
     * for it, and nothing is missing if there are none.
     */
    boolean isPrimary();

    /** The name of the product, as {@code PostgreSQL}. */
    Mono<String> product();

    /** Whether the caller is in a transaction of this database that may write. */
    Mono<Boolean> isInTransaction();

    /** Whether the caller's transaction of this database has begun after those that it has of others. */
    default Mono<Boolean> isInInnermostTransaction() {
        return isInTransaction();
    }

    /** Changes rows in the caller's transaction. Returns their number. */
    Mono<Long> updateInTransaction(String statement, Map<String, ?> values);

    /** Runs an action when the caller's transaction has been committed. The action must not block. */
    Mono<Void> afterCommit(Runnable action);

    /** Changes rows in a transaction of its own. Returns their number. */
    Mono<Long> update(String statement, Map<String, ?> values);

    <T> Mono<List<T>> query(String statement, Map<String, ?> values, Function<Row, T> reader);

    /** A row of a result. */
    interface Row {

        String text(String column);

        long number(String column);

        byte[] bytes(String column);
    }
}
