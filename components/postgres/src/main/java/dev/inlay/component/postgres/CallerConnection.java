package dev.inlay.component.postgres;

import dev.inlay.component.postgres.ByteArraysCodec.ByteArrays;
import dev.inlay.error.ErrorMessages;
import dev.inlay.state.internal.SqlTransaction;
import io.r2dbc.spi.Readable;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The connection of the application's transaction. It sets no savepoints: with R2DBC, the application's statements can come between those
 * of a call, and a rollback would undo them. Its failures are no {@link DatabaseException}, for which statements are repeated.
 */
record CallerConnection(SqlTransaction transaction) implements StateConnection {

    @Override
    public Mono<Long> update(String sql, @Nullable Object... parameters) {
        return transaction.update(sql, portable(parameters)).onErrorMap(CallerConnection::failure);
    }

    @Override
    public <T> Mono<List<T>> query(String sql, Function<Readable, T> read, @Nullable Object... parameters) {
        return transaction
                .query(sql, portable(parameters), row -> read.apply(new ReadableRow(row)))
                .onErrorMap(CallerConnection::failure);
    }

    @Override
    public boolean isInTransaction() {
        return true;
    }

    /** The application's driver has no {@link ByteArraysCodec}. The statements cast these texts. */
    private static @Nullable Object[] portable(@Nullable Object[] parameters) {
        @Nullable Object[] all = parameters.clone();
        for (int index = 0; index < all.length; index++) {
            if (all[index] instanceof ByteArrays arrays) {
                all[index] = arrays.values().stream()
                        .map(bytes -> "\\x" + HexFormat.of().formatHex(bytes))
                        .toArray(String[]::new);
            }
        }
        return all;
    }

    /** The messages of the outer exceptions have the whole statement. */
    private static Throwable failure(Throwable error) {
        return new IllegalStateException(
                "PostgreSQL, in the caller's transaction: " + ErrorMessages.of(ErrorMessages.rootCause(error)), error);
    }

    private record ReadableRow(SqlTransaction.Row row) implements Readable {

        @Override
        public <T> @Nullable T get(int index, Class<T> type) {
            return row.get(index, type);
        }

        @Override
        public <T> @Nullable T get(String name, Class<T> type) {
            return row.get(name, type);
        }
    }
}
