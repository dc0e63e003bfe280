package dev.inlay.component.mysql.internal;

import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.time.Duration;

/** Opens connections to a server, as the metadata or the application says. Thread-safe. */
interface SessionOpener {

    /** Where the database is, for messages. Without a password. */
    String address();

    /** A session in auto-commit mode, with the character set {@code utf8mb4} and the variables that the user has set. Blocks. */
    Session open() throws SQLException;

    /** A timeout as a property of either driver. */
    static String millis(Duration timeout) {
        return Long.toString(Math.min(timeout.toMillis(), Integer.MAX_VALUE));
    }
}
