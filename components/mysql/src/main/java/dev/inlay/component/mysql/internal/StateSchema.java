package dev.inlay.component.mysql.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.sql.BlockingMigrator;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.VersionMark;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Creates Dapr's tables, and finds out what those that exist can hold. Blocks.
 *
 * @param table a checked name
 * @param metadataTable a checked name
 */
record StateSchema(String table, String metadataTable) {

    /** The most that fits into an index. */
    static final String KEY_TYPE = "VARCHAR(768) CHARACTER SET utf8mb4";

    private static final String EXACT_IN_MARIADB = "utf8mb4_nopad_bin";

    /** For values. MySQL's type {@code JSON} would reorder fields and change numbers, whereas MariaDB's keeps the text. */
    static final String TEXT_TYPE = "LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin";

    /**
     * The properties of a table.
     *
     * @param keyLength the maximum number of characters of a key
     * @param isExact whether keys that differ in case, accents or trailing spaces are different rows
     * @param parsesJson whether values are kept in MySQL's binary format, instead of as text
     * @param exactKeys the statement that gives the table the keys of one that Inlay creates
     */
    record Columns(int keyLength, boolean isExact, boolean parsesJson, String exactKeys) {}

    private record Column(String name, String type, long length, String collation) {}

    /** @throws InvalidComponentException if a table of this name is of no use */
    Columns prepare(Session session) throws SQLException {
        String collation = exactCollation(session);
        String keyType = KEY_TYPE + " COLLATE " + collation;
        String createTable = createTable(keyType, collation.equals(EXACT_IN_MARIADB) ? "JSON" : TEXT_TYPE);
        try {
            create(session, metadataTable, createMetadata());
            create(session, table, createTable);
        } catch (SQLException e) {
            throw MySqlException.withAdviceOnRights(
                    e, List.of(createMetadata(), createTable), metadataTable + ", " + table);
        }
        // Releases have accepted every other engine for state.
        ExistingTables.checkEngine(session, table, engine -> !engine.matches("(?i)MyISAM|Aria|MEMORY"));
        return columns(session, "ALTER TABLE `" + table + "` MODIFY id " + keyType + " NOT NULL");
    }

    String createMetadata() {
        return "CREATE TABLE IF NOT EXISTS `" + metadataTable
                + "` (id VARCHAR(255) NOT NULL PRIMARY KEY, value TEXT NOT NULL)";
    }

    String createTable(String keyType, String valueType) {
        return """
                CREATE TABLE IF NOT EXISTS `%s` (
                  id %s NOT NULL PRIMARY KEY,
                  value %s NOT NULL,
                  isbinary BOOLEAN NOT NULL,
                  insertDate TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP,
                  updateDate TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP,
                  eTag VARCHAR(36) NOT NULL,
                  expiredate TIMESTAMP NULL,
                  row_id BIGINT UNSIGNED NOT NULL AUTO_INCREMENT,
                  INDEX expiredate_idx (expiredate),
                  UNIQUE KEY row_id_uidx (row_id)
                ) ENGINE = InnoDB ROW_FORMAT = DYNAMIC""".formatted(table, keyType, valueType);
    }

    /** MariaDB and MySQL 8 each have a name for it. The one of MySQL 5.7 ignores trailing spaces. */
    private static String exactCollation(Session session) throws SQLException {
        List<String> names = session.query(
                "SELECT collation_name FROM information_schema.collations"
                        + " WHERE collation_name IN ('utf8mb4_nopad_bin', 'utf8mb4_0900_bin') ORDER BY 1 DESC",
                row -> row.require(0, String.class));
        return names.isEmpty() ? "utf8mb4_bin" : names.get(0);
    }

    /** Dapr records no version, so the first one is not recorded here either. */
    private void create(Session session, String name, String statement) throws SQLException {
        String row = "'inlay-version-" + name + "'";
        VersionMark mark = new VersionMark(
                metadataTable,
                createMetadata(),
                "SELECT CAST(value AS SIGNED) FROM `" + metadataTable + "` WHERE id = " + row,
                version -> "REPLACE INTO `" + metadataTable + "` (id, value) VALUES (" + row + ", '" + version + "')");
        SqlFormat format = new SqlFormat("the table " + name, mark, List.of(List.of(statement)), name);
        new BlockingMigrator(session.connection(), ServerAccess.DIALECT, format).migrate();
    }

    private Columns columns(Session session, String exactKeys) throws SQLException {
        Map<String, Column> columns = new HashMap<>();
        for (Column each : session.query(
                "SELECT LOWER(column_name), data_type, COALESCE(character_maximum_length, 0),"
                        + " COALESCE(collation_name, '')"
                        + " FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = ?",
                row -> new Column(
                        row.require(0, String.class),
                        row.require(1, String.class),
                        row.require(2, Long.class),
                        row.require(3, String.class)),
                table)) {
            columns.put(each.name(), each);
        }
        Column key = columns.get("id");
        Column value = columns.get("value");
        if (key == null || value == null || !columns.containsKey("isbinary") || !columns.containsKey("etag")) {
            throw new InvalidComponentException("the table " + table
                    + " lacks one of the columns id, value, isbinary and eTag (expected: another tableName)");
        }
        if (!columns.containsKey("expiredate")) {
            throw new InvalidComponentException("the table " + table + " is from Dapr before 1.11 (cure: ALTER TABLE `"
                    + table + "` ADD COLUMN expiredate TIMESTAMP NULL, ADD INDEX expiredate_idx (expiredate))");
        }
        return new Columns(
                (int) Math.min(key.length(), Integer.MAX_VALUE),
                key.collation().matches("|utf8mb4_(nopad|0900)_bin"),
                value.type().equalsIgnoreCase("json"),
                exactKeys);
    }
}
