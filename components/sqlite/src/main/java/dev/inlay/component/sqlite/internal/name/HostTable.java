package dev.inlay.component.sqlite.internal.name;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.sqlite.internal.SqliteDatabase;
import dev.inlay.internal.sql.Session;
import dev.inlay.peer.PeerAddress;
import java.sql.SQLException;
import java.util.List;

/**
 * The table of instances. It has Dapr's columns, so instances of Dapr and Inlay find each other. Times are seconds
 * since 1970. All methods block.
 *
 * @param name the table, a checked identifier
 * @param metadataName the metadata table, a checked identifier
 */
record HostTable(String name, String metadataName) {

    /** The key and the number of steps are Dapr's. */
    void migrate(SqliteDatabase database, Session session) throws SQLException {
        database.migrate(
                session.connection(),
                metadataName,
                "nr-migrations",
                List.of("CREATE TABLE IF NOT EXISTS " + name
                        + " (registration_id TEXT NOT NULL PRIMARY KEY, address TEXT NOT NULL,"
                        + " app_id TEXT NOT NULL, namespace TEXT NOT NULL, last_update INTEGER NOT NULL)"));
        // In Dapr's layout they belong to the same step as the table; so they are made apart, if need be.
        session.execute("CREATE UNIQUE INDEX IF NOT EXISTS " + name + "_address_idx ON " + name + " (address)");
        session.execute("CREATE INDEX IF NOT EXISTS " + name + "_last_update_idx ON " + name + " (last_update)");
    }

    void put(Session session, String registration, AppIdentity app, PeerAddress address, long now) throws SQLException {
        session.update(
                "REPLACE INTO " + name
                        + " (registration_id, address, app_id, namespace, last_update) VALUES (?, ?, ?, ?, ?)",
                registration,
                address.toString(),
                app.appId(),
                app.namespace(),
                now);
    }

    /**
     * Updates the time of a row.
     *
     * @return whether the row exists
     */
    boolean touch(Session session, String registration, PeerAddress address, long now) throws SQLException {
        String sql = "UPDATE " + name + " SET last_update = ? WHERE registration_id = ? AND address = ?";
        return session.update(sql, now, registration, address.toString()) == 1;
    }

    void remove(Session session, String registration) throws SQLException {
        session.update("DELETE FROM " + name + " WHERE registration_id = ?", registration);
    }

    void removeOlderThan(Session session, long time) throws SQLException {
        session.update("DELETE FROM " + name + " WHERE last_update < ?", time);
    }

    /** The addresses of an application's live instances, in all namespaces as with Dapr. */
    List<String> addresses(Session session, String appId, long since) throws SQLException {
        return column(session, "SELECT address FROM " + name + " WHERE app_id = ? AND last_update >= ?", appId, since);
    }

    /** The registrations of an application's live instances. */
    List<String> registrations(Session session, String appId, long since) throws SQLException {
        return column(
                session,
                "SELECT registration_id FROM " + name + " WHERE app_id = ? AND last_update >= ?",
                appId,
                since);
    }

    List<String> appIds(Session session, long since) throws SQLException {
        return column(
                session, "SELECT DISTINCT app_id FROM " + name + " WHERE last_update >= ? ORDER BY app_id", since);
    }

    private static List<String> column(Session session, String sql, Object... parameters) throws SQLException {
        return session.query(sql, row -> row.require(0, String.class), parameters);
    }
}
