package dev.inlay.spring.internal.outbox;

import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.internal.sql.VacuumWatch;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The table that the name of the outbox means on a connection.
 *
 * @param name tells it from the other tables of its server, and is the same on a standby
 * @param server changes with a failover, and may change with a restart
 */
record OutboxPlace(String name, String server) {

    /** A query that succeeds with and without the table; empty for an unknown product. */
    static Optional<String> query(String product, String table) {
        boolean hasSchema = table.contains(".");
        return switch (product.toLowerCase(Locale.ROOT)) {
            case "postgresql" -> select(nameInPostgres(table), VacuumWatch.SERVER);
            case "mysql", "mariadb" -> select(hasSchema ? "''" : "COALESCE(DATABASE(), '')", MySqlProbes.PROCESS);
            case "h2" ->
                select(
                        hasSchema ? "DATABASE()" : "CONCAT(DATABASE(), '/', CURRENT_SCHEMA)",
                        "COALESCE(DATABASE_PATH(), '')");
            default -> Optional.empty();
        };
    }

    private static Optional<String> select(String name, String server) {
        return Optional.of("SELECT " + name + " AS place_name, " + server + " AS place_server");
    }

    private static String nameInPostgres(String table) {
        return "concat(current_database(), '/', to_regclass('" + table.replace("'", "''") + "')::oid)";
    }

    /** Reads the result of the {@link #query}. */
    static OutboxPlace of(SqlDatabase.Row row) {
        return new OutboxPlace(row.text("place_name"), row.text("place_server"));
    }

    /** A condition for PostgreSQL that holds only in this place. Adds its parameters to the values. */
    String condition(String table, Map<String, Object> values) {
        values.put("place", name);
        values.put("server", server);
        return nameInPostgres(table) + " = :place AND " + VacuumWatch.SERVER + " = :server";
    }
}
