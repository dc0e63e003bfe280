package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.job.model.TaskTable;
import dev.inlay.internal.sql.Sql;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.spring.internal.sql.JdbcSql;
import java.sql.Connection;
import java.util.Objects;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

/** The transaction is that of the thread. */
public class JdbcCaller implements TaskTable.Caller {

    private final JdbcTemplate jdbc;

    public JdbcCaller(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Sql statements() {
        return new JdbcSql(jdbc);
    }

    /** A pool that does not reveal the connection only causes more lookups. */
    @Override
    public Mono<Object> connectionTo(SqlProduct product) {
        return Mono.<Object>fromCallable(() -> jdbc.execute((Connection connection) ->
                product.hasName(connection.getMetaData().getDatabaseProductName())
                        ? EndedConnection.physical(connection)
                        : null));
    }

    @Override
    public <T> Mono<T> await(Mono<T> work) {
        return SideCalls.onCallerThread(work, "a change of jobs");
    }

    @Override
    public boolean isSerializable() {
        return Objects.equals(
                TransactionSynchronizationManager.getCurrentTransactionIsolationLevel(),
                Connection.TRANSACTION_SERIALIZABLE);
    }
}
