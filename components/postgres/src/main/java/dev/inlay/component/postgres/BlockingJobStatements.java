package dev.inlay.component.postgres;

import dev.inlay.job.internal.sql.Statements;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.Readable;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Statement;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The scheduler's statements in an R2DBC connection, for one application in the tables of a cluster. */
final class BlockingJobStatements implements Statements {

    private final Connection connection;
    private final Names names;
    private final CompletableFuture<?> lease;

    /**
     * @param tables what the names of the tables begin with
     * @param keys what the application's keys begin with
     */
    record Names(String tables, String keys) {

        static Names of(String tables, String namespace, String appId) {
            return new Names(tables, encode(namespace) + "/" + encode(appId) + "/");
        }

        /** Without slashes, so that no application's prefix begins with another one. */
        private static String encode(String name) {
            return URLEncoder.encode(name, StandardCharsets.UTF_8);
        }

        String translate(String sql) {
            String[] parts = sql.split("\\?", -1);
            StringBuilder numbered = new StringBuilder(parts[0]);
            for (int i = 1; i < parts.length; i++) {
                numbered.append('$').append(i).append(parts[i]);
            }
            return TABLES.matcher(numbered).replaceAll(tables + "$1");
        }
    }

    private static final Pattern TABLES = Pattern.compile("inlay_(jobs|scheduler_replicas)");

    /** @param lease fails when the connection is taken away */
    BlockingJobStatements(Connection connection, Names names, CompletableFuture<?> lease) {
        this.connection = connection;
        this.names = names;
        this.lease = lease;
    }

    /** The value of the first, or the failure of either as a {@link java.util.concurrent.CompletionException}. */
    static <T> T await(CompletableFuture<T> result, CompletableFuture<?> lease) {
        CompletableFuture.anyOf(result, lease).join();
        return result.join();
    }

    private <T> T await(Mono<T> call) {
        // After its lease, the connection may be another caller's.
        lease.getNow(null);
        return await(call.toFuture(), lease);
    }

    private Statement bound(String sql, List<Parameters> parameters) throws SQLException {
        Statement statement = connection.createStatement(names.translate(sql));
        for (int i = 0; i < parameters.size(); i++) {
            if (i > 0) {
                statement.add();
            }
            parameters.get(i).set(new Bindings(statement, names.keys()));
        }
        return statement;
    }

    @Override
    public <T> List<T> query(String sql, Parameters parameters, RowReader<T> reader) throws SQLException {
        List<Values> rows = await(Flux.from(bound(sql, List.of(parameters)).execute())
                .concatMap(result -> result.map((row, columns) -> {
                    Map<String, Object> values = new HashMap<>();
                    columns.getColumnMetadatas()
                            .forEach(column -> copy(row, column.getName(), column.getJavaType(), values));
                    return new Values(values, names.keys());
                }))
                .collectList());
        List<T> result = new ArrayList<>(rows.size());
        for (Values row : rows) {
            result.add(reader.read(row));
        }
        return result;
    }

    /** The driver releases a row when it has been mapped. */
    private static void copy(Readable row, String column, @Nullable Class<?> type, Map<String, Object> values) {
        Object value = ByteBuffer.class.equals(type) ? row.get(column, byte[].class) : row.get(column);
        if (value != null) {
            values.put(column, value);
        }
    }

    @Override
    public int update(String sql, Parameters parameters) throws SQLException {
        return updateAll(sql, List.of(parameters))[0];
    }

    @Override
    public int[] updateAll(String sql, List<Parameters> parameters) throws SQLException {
        List<Long> changed = await(Flux.from(bound(sql, parameters).execute())
                .concatMap(Result::getRowsUpdated)
                .collectList());
        return changed.stream().mapToInt(Long::intValue).toArray();
    }

    private record Bindings(Statement statement, String prefix) implements Binder {

        @Override
        public void setKey(int index, String key) {
            setString(index, prefix + key);
        }

        @Override
        public void setString(int index, String text) {
            statement.bind(index - 1, text);
        }

        @Override
        public void setLong(int index, long number) {
            statement.bind(index - 1, number);
        }

        @Override
        public void setInt(int index, int number) {
            statement.bind(index - 1, number);
        }

        @Override
        public void setBytes(int index, byte @Nullable [] bytes) {
            if (bytes == null) {
                statement.bindNull(index - 1, byte[].class);
            } else {
                statement.bind(index - 1, bytes);
            }
        }
    }

    private record Values(Map<String, Object> values, String prefix) implements Row {

        @Override
        public String getKey(String column) {
            return getString(column).substring(prefix.length());
        }

        @Override
        public String getString(String column) {
            return (String) Objects.requireNonNull(values.get(column));
        }

        @Override
        public long getLong(String column) {
            return ((Number) Objects.requireNonNull(values.get(column))).longValue();
        }

        @Override
        public byte @Nullable [] getBytes(String column) {
            return (byte[]) values.get(column);
        }
    }
}
