package dev.inlay.state.internal;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A database transaction that the application has begun and will end, for the duration of one call. That of JDBC executes statements on
 * subscription, and only on its own thread: a call must not wait for anything except through {@link #await}.
 *
 * <p>Parameters are written as {@code $1}. They are texts, booleans, longs, or arrays of these; null is a text.
 */
public interface SqlTransaction {

    /** The name of the database product, as {@code PostgreSQL}. */
    Mono<String> product();

    /** Executes a statement, and returns how many rows it has changed. */
    Mono<Long> update(String sql, @Nullable Object[] parameters);

    /** All rows of a statement. */
    <T> Mono<List<T>> query(String sql, @Nullable Object[] parameters, Function<Row, T> read);

    /** Waits for work outside of the transaction, and continues where the transaction can be used. */
    <T> Mono<T> await(Mono<T> work);

    /** A row of a result. */
    interface Row {

        /** @param index from 0 */
        <T> @Nullable T get(int index, Class<T> type);

        <T> @Nullable T get(String name, Class<T> type);
    }
}
