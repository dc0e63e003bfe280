package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.sql.Row;
import dev.inlay.spring.outbox.JdbcDatabase;
import dev.inlay.state.internal.SqlTransaction;
import dev.inlay.time.BlockingCalls;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataRetrievalFailureException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import reactor.core.publisher.Mono;

/** The transaction of the thread that has created this object. Statements have the timeout of that transaction. */
final class BlockingJdbcTransaction implements SqlTransaction {

    private static final Pattern PARAMETER = Pattern.compile("\\$(\\d+)");

    private final JdbcTemplate jdbc;
    private final Thread owner = Thread.currentThread();

    private BlockingJdbcTransaction(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    static TransactionSource source(JdbcDatabase database) {
        JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());
        return new TransactionSource(
                database.isInAnyTransaction().filter(isOpen -> isOpen).map(isOpen -> new BlockingJdbcTransaction(jdbc)),
                database.isInInnermostTransaction());
    }

    @Override
    public Mono<String> product() {
        return execute(connection -> connection.getMetaData().getDatabaseProductName());
    }

    @Override
    public Mono<Long> update(String sql, @Nullable Object... parameters) {
        return execute(connection -> {
            try (PreparedStatement statement = connection.prepareStatement(withMarkers(sql))) {
                bind(statement, sql, parameters);
                return (long) statement.executeUpdate();
            }
        });
    }

    @Override
    public <T> Mono<List<T>> query(String sql, Function<Row, T> read, @Nullable Object... parameters) {
        return execute(connection -> {
            if (parameters.length == 0) {
                // Its literals may contain what looks like a parameter.
                try (Statement statement = connection.createStatement()) {
                    statement.setEscapeProcessing(false);
                    return rows(statement.executeQuery(sql), read);
                }
            }
            try (PreparedStatement statement = connection.prepareStatement(withMarkers(sql))) {
                bind(statement, sql, parameters);
                return rows(statement.executeQuery(), read);
            }
        });
    }

    @Override
    public <T> Mono<T> await(Mono<T> work) {
        return Mono.fromCallable(() -> BlockingCalls.await(work, "a state call in a JDBC transaction", "R2DBC"));
    }

    private <T> Mono<T> execute(ConnectionCallback<T> work) {
        return Mono.fromCallable(() -> {
            // Another thread would get a connection that commits at once.
            if (!owner.equals(Thread.currentThread())) {
                throw new IllegalStateException("the call has left the thread of its JDBC transaction (cure: use"
                        + " StateClient.blocking() in such a transaction)");
            }
            return jdbc.execute(work);
        });
    }

    private static String withMarkers(String sql) {
        return PARAMETER.matcher(sql).replaceAll("?");
    }

    private static void bind(PreparedStatement statement, String sql, @Nullable Object[] parameters)
            throws SQLException {
        Matcher marker = PARAMETER.matcher(sql);
        for (int position = 1; marker.find(); position++) {
            Object value = parameters[Integer.parseInt(marker.group(1)) - 1];
            if (value == null) {
                statement.setNull(position, Types.VARCHAR);
            } else {
                statement.setObject(position, value);
            }
        }
    }

    private static <T> List<T> rows(ResultSet result, Function<Row, T> read) throws SQLException {
        List<T> rows = new ArrayList<>();
        Row row = new CurrentRow(result);
        while (result.next()) {
            rows.add(read.apply(row));
        }
        return rows;
    }

    private record CurrentRow(ResultSet result) implements Row {

        @Override
        public <T> @Nullable T get(int index, Class<T> type) {
            try {
                if (type == Instant.class) {
                    OffsetDateTime time = result.getObject(index + 1, OffsetDateTime.class);
                    return time == null ? null : type.cast(time.toInstant());
                }
                return type.cast(result.getObject(index + 1));
            } catch (SQLException e) {
                throw new DataRetrievalFailureException("A column cannot be read", e);
            }
        }

        @Override
        public <T> @Nullable T get(String name, Class<T> type) {
            try {
                return get(result.findColumn(name) - 1, type);
            } catch (SQLException e) {
                throw new DataRetrievalFailureException("A column cannot be read", e);
            }
        }
    }
}
