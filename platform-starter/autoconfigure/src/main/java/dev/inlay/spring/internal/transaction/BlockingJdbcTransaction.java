package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import dev.inlay.internal.state.SqlTransaction;
import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.spring.internal.sql.JdbcSql;
import java.sql.JDBCType;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import reactor.core.publisher.Mono;

/** The transaction of the thread that has created this object. Statements have the timeout of that transaction. */
final class BlockingJdbcTransaction extends JdbcSql implements SqlTransaction {

    private final Thread owner = Thread.currentThread();

    private BlockingJdbcTransaction(JdbcTemplate jdbc) {
        super(jdbc);
    }

    static TransactionSource source(JdbcDatabase database) {
        JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());
        return new TransactionSource(
                database.isInAnyTransaction().filter(isOpen -> isOpen).map(isOpen -> new BlockingJdbcTransaction(jdbc)),
                database.isInInnermostTransaction());
    }

    @Override
    public Mono<String> product() {
        return Mono.fromCallable(
                () -> execute(connection -> connection.getMetaData().getDatabaseProductName()));
    }

    @Override
    public Mono<Long> update(String sql, @Nullable Object... parameters) {
        return super.update(sql, withTextNulls(parameters));
    }

    @Override
    public <T> Mono<List<T>> query(String sql, Function<Row, T> read, @Nullable Object... parameters) {
        return super.query(sql, read, withTextNulls(parameters));
    }

    private static Object[] withTextNulls(@Nullable Object[] parameters) {
        return Arrays.stream(parameters)
                .map(value -> value == null ? JDBCType.VARCHAR : value)
                .toArray();
    }

    @Override
    public <T> Mono<T> withSession(Work<T> work) {
        return Mono.fromCallable(() -> execute(connection -> work.run(new Session(connection))));
    }

    @Override
    public <T> Mono<T> await(Mono<T> work) {
        return Mono.fromCallable(() -> BlockingCalls.await(work, "a state call in a JDBC transaction", "R2DBC"));
    }

    @Override
    public Mono<Void> afterRollback(Runnable undo) {
        return CallerTransaction.afterRollback(undo);
    }

    @Override
    protected <T> @Nullable T execute(ConnectionCallback<T> callback) {
        // Another thread would get a connection that commits at once.
        if (!owner.equals(Thread.currentThread())) {
            throw new IllegalStateException("the call has left the thread of its JDBC transaction (cure: use"
                    + " StateClient.blocking() in such a transaction)");
        }
        return super.execute(callback);
    }
}
