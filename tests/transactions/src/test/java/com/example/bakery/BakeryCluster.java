package com.example.bakery;

import com.example.runs.Postgres;
import dev.inlay.formats.Fixture;
import dev.inlay.testkit.internal.server.MySqlServer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

/** Each method loads a fixture into a new database, and returns the arguments with which the application finds it. */
final class BakeryCluster {

    private BakeryCluster() {}

    static List<String> inPostgres(String fixture) throws IOException, SQLException {
        String url = Postgres.newDatabase();
        try (Connection database = DriverManager.getConnection(url)) {
            new Fixture(fixture).loadInto(database);
        }
        return arguments("postgresql", url);
    }

    static List<String> in(MySqlServer.Vendor vendor, String fixture) throws IOException {
        MySqlServer server = MySqlServer.shared(vendor);
        String database = server.createDatabase();
        server.execute("USE " + database + ";\n" + new Fixture(fixture).text());
        return arguments("mysql", server.jdbcUrl(database));
    }

    /** With calls through the database, the application starts only if it can open or create the mailbox table. */
    private static List<String> arguments(String store, String url) {
        return List.of(
                "--spring.datasource.url=" + url, "--inlay.cluster.store=" + store, "--inlay.cluster.calls=database");
    }
}
