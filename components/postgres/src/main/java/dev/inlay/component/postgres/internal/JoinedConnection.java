package dev.inlay.component.postgres.internal;

import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Sql;
import dev.inlay.internal.support.ErrorMessages;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The connection of the application's transaction. It sets no savepoints: with R2DBC, the application's statements can come between those
 * of a call, and a rollback would undo them. Its failures are no {@link DatabaseException}, for which statements are repeated.
 */
record JoinedConnection(Sql transaction) implements Sql {

    @Override
    public Mono<Long> update(String sql, @Nullable Object... parameters) {
        return transaction.update(sql, parameters).onErrorMap(JoinedConnection::failure);
    }

    @Override
    public <T> Mono<List<T>> query(String sql, Function<Row, T> read, @Nullable Object... parameters) {
        return transaction.query(sql, read, parameters).onErrorMap(JoinedConnection::failure);
    }

    /** The messages of the outer exceptions have the whole statement. */
    private static Throwable failure(Throwable error) {
        return new IllegalStateException(
                "PostgreSQL, in the caller's transaction: " + ErrorMessages.of(ErrorMessages.rootCause(error)), error);
    }
}
