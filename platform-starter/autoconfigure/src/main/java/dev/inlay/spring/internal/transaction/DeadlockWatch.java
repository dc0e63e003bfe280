package dev.inlay.spring.internal.transaction;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;

/**
 * Notices the deadlocks in a Hikari pool of MySQL or MariaDB. The server rolls the transaction back, and begins another with the next
 * statement, so a method that catches the exception would commit only a part of its work. The pool sees each exception of each library,
 * without a round trip. Apart, because Hikari is optional.
 */
final class DeadlockWatch implements SQLExceptionOverride {

    private static final int DEADLOCK = 1213;

    private DeadlockWatch() {}

    /** Leaves a pool alone that has started, or has a handler of the application. */
    static void addTo(Object bean) {
        if (bean instanceof HikariDataSource pool
                && String.valueOf(pool.getJdbcUrl()).matches("jdbc:(.*:)?(mysql|mariadb)[:+].*")
                && pool.getHikariPoolMXBean() == null
                && pool.getExceptionOverride() == null
                && pool.getExceptionOverrideClassName() == null) {
            pool.setExceptionOverride(new DeadlockWatch());
        }
    }

    @java.lang.Override
    public Override adjudicate(SQLException failure) {
        if (failure.getErrorCode() == DEADLOCK
                && ThreadTransaction.current() instanceof ThreadTransaction transaction) {
            transaction.noteDeadlock();
        }
        return Override.CONTINUE_EVICT;
    }
}
