package dev.inlay.component.mysql.internal;

import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SessionSetup;
import dev.inlay.internal.sql.Work;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How long a statement waits for a row that another transaction has locked. */
record LockTimeout(long seconds) implements SessionSetup {

    /** The least that MySQL allows. */
    static final LockTimeout SHORTEST = new LockTimeout(1);

    /** Otherwise a statement would go on waiting after its caller has given up. */
    static LockTimeout after(Duration timeout) {
        return new LockTimeout(timeout.toSeconds() + 1);
    }

    @Override
    public <T> @Nullable T run(Session session, Work<T> work) throws SQLException {
        if (!equals(session.setup())) {
            session.execute("SET innodb_lock_wait_timeout = " + seconds);
            session.markAs(this);
        }
        return work.run(session);
    }
}
