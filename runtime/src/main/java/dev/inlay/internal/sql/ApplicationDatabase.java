package dev.inlay.internal.sql;

import org.jspecify.annotations.Nullable;

/** The database of the application that embeds the runtime, for components whose metadata names no server. Thread-safe. */
public interface ApplicationDatabase {

    /** Null if there are only {@linkplain #connectionString properties}. */
    @Nullable ConnectionSource source();

    /** The current properties as a connection string of libpq; null if they name no PostgreSQL. */
    @Nullable String connectionString();

    /** Where the connection string comes from, for messages. */
    String origin();

    /** Whether the properties alone are enough to connect, as they had to be for earlier releases. */
    boolean hasConnectionString();
}
