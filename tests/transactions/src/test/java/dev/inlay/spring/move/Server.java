package dev.inlay.spring.move;

import com.example.runs.Postgres;
import dev.inlay.testkit.internal.server.MySqlServer;

/** The servers that the tests of this module share. */
enum Server {
    POSTGRESQL,
    MARIADB,
    MYSQL;

    Database create() {
        if (this == POSTGRESQL) {
            return new Database("postgresql", Postgres.newDatabase());
        }
        MySqlServer server = MySqlServer.shared(MySqlServer.Vendor.valueOf(name()));
        return new Database("mysql", server.jdbcUrl(server.createDatabase()));
    }
}
