package dev.inlay.component.sqlite.internal;

import java.util.List;

/**
 * The SQL statements of a state table. It has Dapr's columns: a value is JSON text, or base64 if {@code is_binary} is
 * set. Rows with a past {@code expiration_time} are ignored.
 *
 * @param name the table, a checked identifier
 * @param metadataName the metadata table, a checked identifier
 */
record StateTable(String name, String metadataName) {

    /** The row of the metadata table with the version. */
    static final String VERSION_KEY = "migrations";

    private static final String ALIVE = "(expiration_time IS NULL OR expiration_time > ?)";

    /** The steps that create the table. Their number is Dapr's: daprd would skip a step of its own for one that only Inlay has. */
    List<String> migrations() {
        return List.of("CREATE TABLE IF NOT EXISTS " + name + " ("
                + "key TEXT NOT NULL PRIMARY KEY, "
                + "value TEXT NOT NULL, "
                + "is_binary BOOLEAN NOT NULL, "
                + "etag TEXT NOT NULL, "
                + "expiration_time TIMESTAMP DEFAULT NULL, "
                + "update_time TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP)");
    }

    /** Parameters: key, now. */
    String select() {
        return "SELECT value, is_binary, etag, expiration_time FROM " + name + " WHERE key = ? AND " + ALIVE;
    }

    /** The first page. Parameters: pattern, now, limit. */
    String keysLike() {
        return "SELECT key FROM " + name + " WHERE key LIKE ? ESCAPE '\\' AND " + ALIVE + " ORDER BY key LIMIT ?";
    }

    /**
     * A later page. Parameters: those of {@link #keysLike()}, the last key. The {@code +} keeps the search from starting
     * at the first match again, and the subquery ends it at the last one.
     */
    String keysLikeAfter() {
        return "SELECT key FROM " + name + " WHERE +key LIKE ?1 ESCAPE '\\' AND " + ALIVE + " AND key > ?4"
                + " AND key <= (SELECT max(key) FROM " + name + " WHERE key LIKE ?1 ESCAPE '\\') ORDER BY key LIMIT ?3";
    }

    /** Parameters: value, is_binary, etag, expiration, now, key. */
    String upsert() {
        return insert() + assignments();
    }

    /** Changes no row if the key has a value. Parameters: those of {@link #upsert()}, now. */
    String insertIfAbsent() {
        return insert() + assignments() + " WHERE " + name + ".expiration_time <= ?";
    }

    private String insert() {
        return "INSERT INTO " + name + " (value, is_binary, etag, expiration_time, update_time, key)"
                + " VALUES (?, ?, ?, ?, ?, ?)";
    }

    private static String assignments() {
        return " ON CONFLICT (key) DO UPDATE SET value = excluded.value, is_binary = excluded.is_binary,"
                + " etag = excluded.etag, expiration_time = excluded.expiration_time,"
                + " update_time = excluded.update_time";
    }

    /** Changes no row if the ETag is different. Parameters: those of {@link #upsert()}, the expected ETag, now. */
    String updateIfMatch() {
        return "UPDATE " + name + " SET value = ?, is_binary = ?, etag = ?, expiration_time = ?, update_time = ?"
                + " WHERE key = ? AND etag = ? AND " + ALIVE;
    }

    /** Parameters: key. */
    String delete() {
        return "DELETE FROM " + name + " WHERE key = ?";
    }

    /** Changes no row if the ETag is different. Parameters: key, the expected ETag, now. */
    String deleteIfMatch() {
        return "DELETE FROM " + name + " WHERE key = ? AND etag = ? AND " + ALIVE;
    }

    /** Parameters: now. */
    String deleteExpired() {
        return "DELETE FROM " + name + " WHERE expiration_time <= ?";
    }

    /**
     * Records the time of a cleanup. Changes no row if another process has done so within the interval. Parameters:
     * now, now minus the interval.
     */
    String claimCleanup() {
        return "INSERT INTO " + metadataName + " (key, value) VALUES ('last-cleanup', ?)"
                + " ON CONFLICT (key) DO UPDATE SET value = excluded.value WHERE " + metadataName + ".value <= ?";
    }

    /** Writes a row without meaning, to test whether the table can be written. Parameters: now. */
    String testRow() {
        return "INSERT INTO " + metadataName + " (key, value) VALUES ('last-write-check', ?)"
                + " ON CONFLICT (key) DO UPDATE SET value = excluded.value";
    }
}
