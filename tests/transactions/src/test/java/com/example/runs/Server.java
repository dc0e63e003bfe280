package com.example.runs;

import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;

/** The servers on which an application must behave alike. Each ends with the JVM. */
public enum Server {
    POSTGRESQL,
    MARIADB,
    MYSQL;

    /** Returns the URL. */
    public String newDatabase() {
        if (this == POSTGRESQL) {
            return Postgres.newDatabase();
        }
        MySqlServer server = MySqlServer.shared(Vendor.valueOf(name()));
        return server.jdbcUrl(server.createDatabase());
    }
}
