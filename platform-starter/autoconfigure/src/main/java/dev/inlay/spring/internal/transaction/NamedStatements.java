package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Executes the statements of a {@link SqlDatabase}, which have named parameters, with {@link Sql}. */
record NamedStatements(Sql sql) {

    Mono<Long> update(String statement, Map<String, ?> values) {
        return execute(statement, values, sql::update);
    }

    <T> Mono<List<T>> query(String statement, Map<String, ?> values, Function<SqlDatabase.Row, T> reader) {
        return execute(
                statement,
                values,
                (positional, parameters) -> sql.query(positional, row -> reader.apply(new Columns(row)), parameters));
    }

    private static <T> Mono<T> execute(
            String statement, Map<String, ?> values, BiFunction<String, Object[], Mono<T>> execution) {
        return Mono.defer(() -> {
            List<@Nullable Object> parameters = new ArrayList<>();
            String positional = NamedSql.of(statement).positional(values, parameters);
            return execution.apply(positional, parameters.toArray());
        });
    }

    private record Columns(Row row) implements SqlDatabase.Row {

        @Override
        public String text(String column) {
            return row.require(column, String.class);
        }

        @Override
        public long number(String column) {
            return Objects.requireNonNullElse(row.get(column, Long.class), 0L);
        }

        @Override
        public byte[] bytes(String column) {
            return row.require(column, byte[].class);
        }
    }
}
