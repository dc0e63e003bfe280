package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.sql.Row;
import dev.inlay.spring.outbox.R2dbcDatabase;
import dev.inlay.state.internal.SqlTransaction;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.Readable;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Statement;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.r2dbc.core.DatabaseClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The transaction in the Reactor context of the subscriber. */
record R2dbcTransaction(DatabaseClient client, Mono<String> product) implements SqlTransaction {

    static TransactionSource source(R2dbcDatabase database) {
        SqlTransaction transaction =
                new R2dbcTransaction(DatabaseClient.create(database.connections()), database.product());
        return new TransactionSource(
                database.isInAnyTransaction().filter(isOpen -> isOpen).map(isOpen -> transaction),
                database.isInInnermostTransaction());
    }

    @Override
    public Mono<Long> update(String sql, @Nullable Object... parameters) {
        return client.inConnection(connection -> execute(connection, sql, parameters)
                .concatMap(Result::getRowsUpdated)
                .reduce(0L, Long::sum));
    }

    @Override
    public <T> Mono<List<T>> query(String sql, Function<Row, T> read, @Nullable Object... parameters) {
        return client.inConnection(connection -> execute(connection, sql, parameters)
                .concatMap(result -> result.map(row -> read.apply(new ReadableRow(row))))
                .collectList());
    }

    /** The context is the same on every thread. */
    @Override
    public <T> Mono<T> await(Mono<T> work) {
        return work;
    }

    private static Flux<Result> execute(Connection connection, String sql, @Nullable Object[] parameters) {
        Statement statement = connection.createStatement(sql);
        for (int index = 0; index < parameters.length; index++) {
            Object value = parameters[index];
            if (value == null) {
                statement.bindNull(index, String.class);
            } else if (value instanceof byte[][] arrays) {
                // The driver would take them for a matrix of bytes. The statements cast these texts.
                statement.bind(
                        index,
                        Arrays.stream(arrays)
                                .map(bytes -> "\\x" + HexFormat.of().formatHex(bytes))
                                .toArray(String[]::new));
            } else {
                statement.bind(index, value);
            }
        }
        return Flux.from(statement.execute());
    }

    private record ReadableRow(Readable row) implements Row {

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
