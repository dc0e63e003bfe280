package dev.inlay.spring.outbox;

import dev.inlay.job.internal.delivery.TriggerClaim;
import dev.inlay.time.BlockingCalls;
import java.sql.Connection;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** What a run does with the connection of the thread's transaction. Apart, because {@code spring-jdbc} is optional. */
final class JdbcRunTransactions {

    private final DataSource source;
    private final JdbcCaller caller;

    JdbcRunTransactions(DataSource source) {
        this.source = source;
        this.caller = new JdbcCaller(new JdbcTemplate(source));
    }

    /** Null if the transaction manager does not share its connection. */
    @Nullable Runnable cancellation() {
        return TransactionSynchronizationManager.getResource(source) instanceof ConnectionHolder holder
                ? new StatementCancellation(
                        Thread.currentThread(), Objects.requireNonNull(holder.getConnectionHandle()))
                : null;
    }

    /** See {@link TriggerClaim#completeIn}. At the level serializable, the results of different jobs could conflict. */
    @Nullable Runnable complete(TriggerClaim claim) {
        boolean isSerializable = Objects.equals(
                TransactionSynchronizationManager.getCurrentTransactionIsolationLevel(),
                Connection.TRANSACTION_SERIALIZABLE);
        return isSerializable || !TransactionSynchronizationManager.hasResource(source)
                ? null
                : BlockingCalls.await(claim.completeIn(caller), "a commit", "R2DBC");
    }
}
