package dev.inlay.controlplane.scheduler.store;

import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Properties;

/** The databases that the scheduler supports, and how they differ. */
enum Dialect {
    /** A file, for one replica. Committed data survives a power failure. */
    SQLITE("jdbc:sqlite:") {
        @Override
        Properties defaults() {
            return properties("journal_mode", "WAL", "synchronous", "FULL", "busy_timeout", "10000");
        }
    },

    POSTGRESQL("jdbc:postgresql:") {
        @Override
        Properties defaults() {
            return properties("connectTimeout", "5", "socketTimeout", "30", "ApplicationName", "inlay-scheduler");
        }
    };

    /** Warns of an invalid URL with all its text. The reference keeps the logger, and so its filter. */
    private static final java.util.logging.Logger DRIVER_LOG =
            java.util.logging.Logger.getLogger("org.postgresql.Driver");

    static {
        DRIVER_LOG.setFilter(record -> false);
    }

    private final String urlPrefix;

    Dialect(String urlPrefix) {
        this.urlPrefix = urlPrefix;
    }

    /** @throws IllegalArgumentException if the database is not supported */
    static Dialect of(String url) {
        Dialect found = Arrays.stream(values())
                .filter(dialect -> url.startsWith(dialect.urlPrefix))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the database URL starts with '" + url.substring(0, url.indexOf(':') + 1)
                                + "' (expected: jdbc:postgresql://<host>/<database> or jdbc:sqlite:<file>)"));
        // Here, because the message of a driver would contain the whole URL with its password.
        if (DriverManager.drivers().noneMatch(driver -> accepts(driver, url))) {
            throw new IllegalArgumentException(
                    "the database URL cannot be read (expected: jdbc:postgresql://<host>:<port>/<database>"
                            + "?user=<user>&password=<password>, with %25 for % and %26 for & in the password)");
        }
        return found;
    }

    private static boolean accepts(Driver driver, String url) {
        try {
            return driver.acceptsURL(url);
        } catch (SQLException e) {
            return false;
        }
    }

    /** Connection properties; the URL can replace them. */
    abstract Properties defaults();

    private static Properties properties(String... namesAndValues) {
        Properties properties = new Properties();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            properties.setProperty(namesAndValues[i], namesAndValues[i + 1]);
        }
        return properties;
    }
}
