package dev.inlay.internal.sql;

import org.jspecify.annotations.Nullable;

/** The application's PostgreSQL, which its properties can name, too. Thread-safe. */
public interface ApplicationDatabase extends ApplicationConnections {

    /** The current properties as a connection string of libpq; null if they name no PostgreSQL. */
    @Nullable String connectionString();

    /** Where the connection string comes from, for messages. */
    String origin();

    /** Whether the properties alone are enough to connect. */
    boolean hasConnectionString();
}
