package dev.inlay.spring.outbox;

import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Sql;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import reactor.core.publisher.Mono;

/** Executes the statements of a {@link SqlDatabase}, which have named parameters, with {@link Sql}. */
record NamedStatements(Sql sql) {

    /** A parameter, or what may contain a colon without being one: a literal, a quoted name, a comment, a cast. */
    private static final Pattern TOKEN = Pattern.compile("'[^']*'|\"[^\"]*\"|--.*|(?s:/\\*.*?\\*/)|::|:(\\w+)");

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
            String positional = TOKEN.matcher(statement).replaceAll(token -> {
                String name = token.group(1);
                if (name == null) {
                    return Matcher.quoteReplacement(token.group());
                }
                Collection<?> elements = elements(values, name);
                parameters.addAll(elements);
                return String.join(", ", Collections.nCopies(elements.size(), "?"));
            });
            return execution.apply(positional, parameters.toArray());
        });
    }

    private static Collection<?> elements(Map<String, ?> values, String name) {
        if (!values.containsKey(name)) {
            throw new InvalidDataAccessApiUsageException("the SQL parameter '" + name + "' has no value");
        }
        Object value = values.get(name);
        return value instanceof Collection<?> several ? several : Collections.singleton(value);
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
