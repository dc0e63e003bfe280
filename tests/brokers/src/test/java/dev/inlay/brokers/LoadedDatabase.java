package dev.inlay.brokers;

import dev.inlay.formats.Fixture;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.JdbcTemplate;

/** A new PostgreSQL database with a fixture in it. */
record LoadedDatabase(String url, JdbcTemplate sql) {

    static LoadedDatabase of(PostgresServer server, String fixture) throws IOException, SQLException {
        String name = server.createDatabase();
        try (Connection connection = server.database(name).getConnection()) {
            new Fixture(fixture).loadInto(connection);
        }
        return new LoadedDatabase(server.url(name), new JdbcTemplate(server.database(name)));
    }

    Map<String, String> metadata() {
        return Map.of("connectionString", url, "timeout", "60s");
    }

    /** The content of a table, to see whether it has changed. */
    List<String> rows(String table) {
        return sql.queryForList("select row_to_json(stored)::text from " + table + " stored order by 1", String.class);
    }
}
