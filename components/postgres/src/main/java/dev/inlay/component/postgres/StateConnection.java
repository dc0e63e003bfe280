package dev.inlay.component.postgres;

import io.r2dbc.spi.Readable;
import io.r2dbc.spi.Statement;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Where {@link StateStatements} run. A parameter that is null is a text. */
interface StateConnection {

    /** Executes a statement, and returns how many rows it has changed. */
    Mono<Long> update(String sql, @Nullable Object... parameters);

    /** All rows of a statement. */
    <T> Mono<List<T>> query(String sql, Function<Readable, T> read, @Nullable Object... parameters);

    /** Whether a statement that fails takes more with it than its own changes, so that it cannot be repeated. */
    boolean isInTransaction();

    /** The store's own connections, on which each statement commits. */
    record Pooled(Database database) implements StateConnection {

        @Override
        public Mono<Long> update(String sql, @Nullable Object... parameters) {
            return database.update(sql, statement -> bind(statement, parameters));
        }

        @Override
        public <T> Mono<List<T>> query(String sql, Function<Readable, T> read, @Nullable Object... parameters) {
            return database.query(sql, statement -> bind(statement, parameters), read);
        }

        @Override
        public boolean isInTransaction() {
            return false;
        }

        private static Statement bind(Statement statement, @Nullable Object[] parameters) {
            for (int index = 0; index < parameters.length; index++) {
                Object value = parameters[index];
                if (value == null) {
                    statement.bindNull(index, String.class);
                } else {
                    statement.bind(index, value);
                }
            }
            return statement;
        }
    }
}
