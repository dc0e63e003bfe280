package dev.inlay.internal.state;

import dev.inlay.internal.sql.Sql;
import dev.inlay.internal.sql.Work;
import reactor.core.publisher.Mono;

/**
 * A database transaction that the application has begun and will end, for the duration of one call. That of JDBC executes statements on
 * subscription, and only on its own thread: a call must not wait for anything except through {@link #await}.
 *
 * <p>Parameters are numbered, as {@code $1}. They are texts, booleans, integers, longs, bytes, or arrays of these; null is a text.
 */
public interface SqlTransaction extends Sql {

    /** The name of the database product, as {@code PostgreSQL}. */
    Mono<String> product();

    /** Runs blocking work on the transaction's connection. Empty unless the transaction is one of JDBC. */
    default <T> Mono<T> withSession(Work<T> work) {
        return Mono.empty();
    }

    /** Waits for work outside of the transaction, and continues where the transaction can be used. */
    <T> Mono<T> await(Mono<T> work);

    /** For a store that is in no database: runs an action, which must not block, if the transaction is rolled back. */
    Mono<Void> afterRollback(Runnable undo);
}
