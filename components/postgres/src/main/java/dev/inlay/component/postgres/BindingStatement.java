package dev.inlay.component.postgres;

import dev.inlay.binding.BindingException;
import dev.inlay.codec.JsonText;
import dev.inlay.internal.memory.BulkLimits;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The SQL of a call of the binding, with its parameters. */
record BindingStatement(String sql, JsonParameters parameters) {

    /** The only statement with parameters that {@code PREPARE} refuses. */
    private static final Pattern CALL = Pattern.compile("(?i)\\s*call\\b");

    private static final String ARRAY_TYPES = """
            select t.typcategory = 'A' from pg_prepared_statements s
            cross join unnest(s.parameter_types) with ordinality p (type, place) join pg_type t on t.oid = p.type
            where s.name = 'inlay_types' order by p.place""";

    /** @throws BindingException if the metadata is invalid */
    static BindingStatement of(Map<String, String> metadata) {
        String sql = metadata.getOrDefault("sql", "");
        if (sql.isBlank() || sql.indexOf(0) >= 0) {
            throw BindingException.invalidRequest(
                    "required metadata not set: sql (expected: a statement without U+0000)");
        }
        return new BindingStatement(sql, JsonParameters.of(metadata.getOrDefault("params", "")));
    }

    /** The rows that the last statement has changed or returned. */
    Mono<Long> exec(Connection connection) {
        return results(connection)
                .concatMap(result -> Mono.from(result.getRowsUpdated()).defaultIfEmpty(0L))
                .last(0L);
    }

    /** The rows as a JSON array of arrays. Reading stops at the limit. */
    Mono<byte[]> query(Connection connection, long maxBytes) {
        return Mono.defer(() -> {
            AtomicLong size = new AtomicLong(1);
            Flux<byte[]> rows = results(connection)
                    .concatMap(result -> result.map((row, columns) -> JsonValues.of(row)))
                    .doOnNext(row -> {
                        if (size.addAndGet(row.length + 1L) > maxBytes) {
                            throw BindingException.invalidRequest("the result has more than " + maxBytes
                                    + " bytes (cure: a LIMIT, or a higher maxResultBytes)");
                        }
                    });
            return BulkLimits.collect(rows, row -> row.length).map(JsonText::list);
        });
    }

    private Flux<Result> results(Connection connection) {
        return arrayTypes(connection).flatMapMany(arrays -> execute(connection, sql, arrays));
    }

    /** For each parameter whether it is an array. The driver does not pass on what the server says about them. */
    private Mono<List<Boolean>> arrayTypes(Connection connection) {
        if (!parameters.needTypes() || CALL.matcher(sql).lookingAt()) {
            return Mono.just(Collections.nCopies(parameters.size(), true));
        }
        // The driver wants a value for each placeholder; the server does not use them.
        Flux<Result> prepared = execute(connection, "prepare inlay_types as " + sql, null);
        return prepared.concatMap(Result::getRowsUpdated)
                .then(Mono.defer(() -> Database.rows(
                        connection.createStatement(ARRAY_TYPES),
                        row -> Boolean.TRUE.equals(row.get(0, Boolean.class)))))
                .delayUntil(types -> Database.execute(connection.createStatement("deallocate inlay_types")));
    }

    /** @param arrays null to bind no real values */
    private Flux<Result> execute(Connection connection, String text, @Nullable List<Boolean> arrays) {
        return Flux.defer(() -> {
            try {
                Statement statement = connection.createStatement(text);
                for (int i = 0; i < parameters.size(); i++) {
                    if (arrays == null) {
                        statement.bindNull(i, String.class);
                    } else {
                        bind(statement, i, parameters.text(i, i < arrays.size() && arrays.get(i)));
                    }
                }
                return Flux.<Result>from(statement.execute());
            } catch (IllegalArgumentException
                    | IllegalStateException
                    | IndexOutOfBoundsException
                    | UnsupportedOperationException e) {
                throw BindingException.invalidRequest("sql does not match its " + parameters.size()
                        + " params (expected: closed quotes, and a value for each of $1, $2, …): " + e.getMessage());
            }
        });
    }

    private static void bind(Statement statement, int index, @Nullable String text) {
        if (text == null) {
            statement.bindNull(index, TextCodec.Text.class);
        } else {
            statement.bind(index, TextCodec.Text.untyped(text));
        }
    }
}
