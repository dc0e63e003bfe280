package dev.inlay.component.postgres.internal;

import dev.inlay.internal.sql.Row;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** A {@link PostgresStateStore} for one call in a transaction of the application. It is neither initialized nor closed. */
final class JoinedStateStore extends StateOperations {

    private final JoinedConnection caller;
    private final StateWriter writer;

    JoinedStateStore(StateTable table, StateStatements statements, JoinedConnection caller) {
        super(table, statements);
        this.caller = caller;
        this.writer = new StateWriter(caller, StateWriter.Locking.IN_CALLERS_TRANSACTION, table.layout(), statements);
    }

    @Override
    <T> Mono<List<T>> select(String sql, Function<Row, T> read, @Nullable Object... parameters) {
        return caller.query(sql, read, parameters);
    }

    @Override
    Mono<List<String>> selectKeys(String pattern, @Nullable String after) {
        return caller.query(statements.keysLike, StateOperations::keyOf, pattern, after);
    }

    @Override
    <T> Mono<List<T>> search(String sql, Function<Row, T> read, ToLongFunction<T> size) {
        return caller.query(sql, read);
    }

    @Override
    Mono<Void> write(Change change) {
        return writer.write(change);
    }

    @Override
    Mono<Void> writeEach(List<Change> changes) {
        return writer.writeEach(changes);
    }
}
