package dev.inlay.spring.internal.sql;

import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Sql;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.Readable;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Statement;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.r2dbc.core.SqlProvider;
import org.springframework.r2dbc.core.binding.BindMarkers;
import org.springframework.r2dbc.core.binding.BindMarkersFactory;
import org.springframework.r2dbc.core.binding.BindMarkersFactoryResolver;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Executes statements in the transaction of the subscriber's Reactor context, if there is one. They fail with Spring's {@code
 * DataAccessException}. A null parameter is a text.
 */
public class R2dbcSql implements Sql {

    private static final Pattern NUMBERED = Pattern.compile("(?<!\\w)\\$1");
    private static final Pattern QUOTED_OR_MARKER = Pattern.compile("'[^']*'|\"[^\"]*\"|\\?");

    private final DatabaseClient client;
    private final BindMarkersFactory markers;

    public R2dbcSql(ConnectionFactory connections) {
        this(connections, BindMarkersFactoryResolver.resolve(connections));
    }

    public R2dbcSql(ConnectionFactory connections, BindMarkersFactory markers) {
        this.markers = markers;
        this.client = DatabaseClient.builder()
                .connectionFactory(connections)
                .bindMarkers(markers)
                .build();
    }

    @Override
    public Mono<Long> update(String sql, @Nullable Object... parameters) {
        return client.inConnection(new Callback<>(sql, connection -> execute(connection, sql, parameters)
                .concatMap(Result::getRowsUpdated)
                .reduce(0L, Long::sum)));
    }

    @Override
    public <T> Mono<List<T>> query(String sql, Function<Row, T> read, @Nullable Object... parameters) {
        return client.inConnection(new Callback<>(sql, connection -> execute(connection, sql, parameters)
                .concatMap(result -> result.map(row -> read.apply(new ReadableRow(row))))
                .collectList()));
    }

    private Flux<Result> execute(Connection connection, String sql, @Nullable Object[] parameters) {
        boolean isNative = parameters.length == 0 || NUMBERED.matcher(sql).find();
        Statement statement = connection.createStatement(isNative ? sql : withDriverMarkers(sql));
        for (int index = 0; index < parameters.length; index++) {
            Object value = parameters[index];
            if (value == null) {
                statement.bindNull(index, String.class);
            } else if (value instanceof byte[][] arrays) {
                // PostgreSQL's driver would take them for a matrix of bytes. The statements cast these texts.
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

    private String withDriverMarkers(String sql) {
        BindMarkers ofDriver = markers.create();
        return QUOTED_OR_MARKER
                .matcher(sql)
                .replaceAll(token -> Matcher.quoteReplacement(
                        token.group().equals("?") ? ofDriver.next().getPlaceholder() : token.group()));
    }

    /** Lets Spring name the statement in its exceptions. */
    private record Callback<T>(String sql, Function<Connection, Mono<T>> work)
            implements Function<Connection, Mono<T>>, SqlProvider {

        @Override
        public Mono<T> apply(Connection connection) {
            return work.apply(connection);
        }

        @Override
        public String getSql() {
            return sql;
        }
    }

    /** The driver of H2 does not widen smaller integers. */
    private record ReadableRow(Readable row) implements Row {

        @Override
        public <T> @Nullable T get(int index, Class<T> type) {
            return type == Long.class ? type.cast(widened(row.get(index))) : row.get(index, type);
        }

        @Override
        public <T> @Nullable T get(String column, Class<T> type) {
            return type == Long.class ? type.cast(widened(row.get(column))) : row.get(column, type);
        }

        private static @Nullable Long widened(@Nullable Object number) {
            return number == null ? null : ((Number) number).longValue();
        }
    }
}
