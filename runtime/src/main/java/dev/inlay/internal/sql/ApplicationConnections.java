package dev.inlay.internal.sql;

import org.jspecify.annotations.Nullable;

/** The {@code DataSource} of the application that embeds the runtime, for components whose metadata names no server. Thread-safe. */
public interface ApplicationConnections {

    /** Null if the application has none for this kind of database. */
    @Nullable ConnectionSource source();
}
