package dev.inlay.controlplane.scheduler.store;

import dev.inlay.job.internal.sql.SqlJobStore;
import java.util.Properties;

/** Jobs in PostgreSQL, or in a SQLite file, with three connections. */
public final class JdbcJobStore extends SqlJobStore {

    /**
     * Creates the store without connecting it.
     *
     * @param url a JDBC URL of PostgreSQL or SQLite
     * @param credentials {@code user} and {@code password}, if the URL does not contain them
     * @throws IllegalArgumentException if the database is not supported
     */
    public JdbcJobStore(String url, Properties credentials) {
        super(
                Dialect.of(url) == Dialect.POSTGRESQL,
                session(url, credentials),
                session(url, credentials),
                session(url, credentials));
    }

    private static DatabaseConnection session(String url, Properties credentials) {
        Properties properties = Dialect.of(url).defaults();
        properties.putAll(credentials);
        return new DatabaseConnection(url, properties);
    }
}
