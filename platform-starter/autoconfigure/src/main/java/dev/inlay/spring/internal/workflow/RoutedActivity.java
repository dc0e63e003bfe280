package dev.inlay.spring.internal.workflow;

import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.internal.workflow.typed.activity.ExactlyOnce;
import dev.inlay.spring.internal.transaction.ConnectionPools;
import dev.inlay.spring.internal.transaction.SqlStates;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.DataSourceUtils;
import reactor.core.publisher.Mono;

/**
 * The transactions of an activity whose data source may choose a tenant's database. The row of the call is written to that database, if it
 * has the table. Thread-safe.
 */
final class RoutedActivity implements ExactlyOnce {

    private static final Logger LOG = LoggerFactory.getLogger(RoutedActivity.class);

    private final String name;
    private final DataSource source;
    private final boolean isLazy;
    private final ActivityTable table;
    private final Function<@Nullable Duration, UnaryOperator<Mono<String>>> ofMethod;
    private final UnaryOperator<Mono<String>> plain;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /**
     * @param ofMethod runs work in a transaction with the settings of the method and the timeout of an attempt
     * @param plain runs work in one with the defaults
     */
    RoutedActivity(
            String name,
            DataSource source,
            ActivityTable table,
            Function<@Nullable Duration, UnaryOperator<Mono<String>>> ofMethod,
            UnaryOperator<Mono<String>> plain) {
        this.name = name;
        this.source = source;
        this.isLazy = ConnectionPools.isLazy(source);
        this.table = table;
        this.ofMethod = ofMethod;
        this.plain = plain;
    }

    @Override
    public boolean blocks() {
        return true;
    }

    @Override
    public Mono<String> run(String key, int taskId, @Nullable Duration timeout, Mono<String> code) {
        UnaryOperator<Mono<String>> transaction = ofMethod.apply(timeout);
        return isLazy
                ? Mono.defer(() -> codeFirst(key, taskId, transaction, code))
                : transaction.apply(withRow(key, taskId, code));
    }

    private Mono<String> withRow(String key, int taskId, Mono<String> code) {
        return Mono.fromCallable(this::hasTable).flatMap(has -> has ? table.run(key, taskId, code) : code);
    }

    /** The first statement chooses the database, so it must be one of the method. If another attempt has the row then, this one rolls back. */
    private Mono<String> codeFirst(String key, int taskId, UnaryOperator<Mono<String>> transaction, Mono<String> code) {
        // Most such data sources only choose between a primary and its replicas, and so have the row in their default
        // database.
        String known = BlockingCalls.await(
                table.committed(key).onErrorComplete(), "an activity in a JDBC transaction", "R2DBC");
        if (known != null) {
            return Mono.just(known);
        }
        AtomicBoolean isOwn = new AtomicBoolean();
        AtomicReference<String> ofOther = new AtomicReference<>();
        Mono<String> work = code.flatMap(
                        result -> withRow(key, taskId, Mono.just(result).doOnNext(same -> isOwn.set(true))))
                .doOnNext(result -> {
                    if (!isOwn.get()) {
                        ofOther.set(result);
                        throw new IllegalStateException("another attempt has committed");
                    }
                });
        return transaction
                .apply(work)
                .onErrorResume(error -> ofOther.get() != null, rolledBack -> Mono.justOrEmpty(ofOther.get()));
    }

    @Override
    public Mono<String> abandon(String key, int taskId) {
        return plain.apply(
                Mono.fromCallable(this::hasTable).flatMap(has -> has ? table.abandon(key, taskId) : Mono.empty()));
    }

    /** Behind a savepoint, because an error ends a transaction of PostgreSQL. */
    private boolean hasTable() throws SQLException {
        Connection connection = DataSourceUtils.getConnection(source);
        try (Statement statement = connection.createStatement()) {
            if (connection.getAutoCommit()) {
                // The table refuses a manager that does not share its connection, and says why.
                return true;
            }
            Savepoint before = connection.setSavepoint();
            try {
                statement.execute("SELECT 1 FROM " + ActivityTable.NAME + " WHERE 1 = 0");
                connection.releaseSavepoint(before);
                return true;
            } catch (SQLException e) {
                if (!SqlStates.isMissingTable(e)) {
                    throw e;
                }
                connection.rollback(before);
                if (!hasWarned.getAndSet(true)) {
                    LOG.warn(
                            "The activity {} can commit twice, because the database that it was routed to has no table {} (cure: create the table for each tenant, or make the activity idempotent)",
                            name,
                            ActivityTable.NAME);
                }
                return false;
            }
        } finally {
            DataSourceUtils.releaseConnection(connection, source);
        }
    }
}
