package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.call.StatementDriver;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.jdbc.datasource.ConnectionHandle;

/**
 * Cancels the statement for which another thread waits. JDBC can only cancel a statement that the caller has, so this takes a call of
 * each driver, and each driver is an optional library.
 */
record StatementCancellation(Thread thread, ConnectionHandle connection) implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(StatementCancellation.class);

    @Override
    public void run() {
        // Unless the thread is in a statement, asking a lazy proxy or Hibernate for the connection could open one.
        try {
            switch (StatementDriver.executingOn(thread)) {
                case POSTGRESQL -> call("org.postgresql.PGConnection", "cancelQuery");
                case MARIADB -> call("org.mariadb.jdbc.Connection", "cancelCurrentQuery");
                case MYSQL -> cancelOpenStatements();
                case null -> {}
            }
        } catch (ReflectiveOperationException | SQLException | RuntimeException e) {
            LOG.debug("The statement of a stopped run cannot be cancelled", e);
        }
    }

    private void call(String typeName, String method) throws ReflectiveOperationException, SQLException {
        Class<?> type = Class.forName(typeName);
        type.getMethod(method).invoke(connection.getConnection().unwrap(type));
    }

    /** MySQL's driver has no such call for a connection. It ignores the cancellation of a statement that is not executing. */
    private void cancelOpenStatements() throws ReflectiveOperationException, SQLException {
        Object physical = connection.getConnection().unwrap(Class.forName("com.mysql.cj.jdbc.ConnectionImpl"));
        if (new DirectFieldAccessor(physical).getPropertyValue("openStatements") instanceof List<?> open) {
            for (Object each : open) {
                ((Statement) each).cancel();
            }
        }
    }
}
