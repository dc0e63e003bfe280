package com.example.checkout;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.sql.Connection;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** How the transaction of a method ends. */
public enum Ending {
    COMMIT,
    UNCHECKED_EXCEPTION,
    CHECKED_EXCEPTION,
    ROLLBACK_ONLY,
    FAILED_COMMIT;

    /** The last statement of the method. */
    void apply(DataSource database) throws IOException {
        switch (this) {
            case COMMIT -> {}
            case UNCHECKED_EXCEPTION -> throw new IllegalStateException("the card is refused");
            case CHECKED_EXCEPTION -> throw new IOException("the provider does not answer");
            case ROLLBACK_ONLY ->
                TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            case FAILED_COMMIT -> breakBeforeCommit(DataSourceUtils.getConnection(database));
        }
    }

    private static void breakBeforeCommit(Connection connection) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCompletion() {
                assertThatCode(() -> connection.unwrap(Connection.class).close())
                        .doesNotThrowAnyException();
            }
        });
    }
}
