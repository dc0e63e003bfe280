package dev.inlay.internal.sql;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Executes statements: on the connections of a {@link Database}, or in a transaction of the application. Nothing is executed before the
 * subscription.
 *
 * <p>Each {@code ?} takes the next parameter. A statement for PostgreSQL, where it is common to need a parameter twice, can number them
 * as {@code $1} instead. A statement without parameters is sent as it is, so its literals may contain both.
 */
public interface Sql {

    /** Executes a statement, and returns how many rows it has changed. */
    Mono<Long> update(String sql, @Nullable Object... parameters);

    /** All rows of a statement. */
    <T> Mono<List<T>> query(String sql, Function<Row, T> read, @Nullable Object... parameters);

    /** The first row of a statement; empty if there is none. */
    default <T> Mono<T> queryFirst(String sql, Function<Row, T> read, @Nullable Object... parameters) {
        return query(sql, read, parameters).flatMap(rows -> rows.isEmpty() ? Mono.empty() : Mono.just(rows.get(0)));
    }
}
