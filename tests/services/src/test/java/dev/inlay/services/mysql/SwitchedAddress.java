package dev.inlay.services.mysql;

import dev.inlay.internal.sql.MySqlKeys;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Consumer;

/** An address that moves from one server to that of the other vendor, which has a copy of the tables. */
final class SwitchedAddress implements Failover, AutoCloseable {

    private final MySqlServer primary;
    private final MySqlServer standby;
    private final String database;
    private final TcpProxy proxy;
    private final Consumer<String> createTables;

    /** @param createTables gets the URL of the standby */
    SwitchedAddress(Vendor vendor, Consumer<String> createTables) {
        this.primary = MySqlServer.shared(vendor);
        this.standby = MySqlServer.shared(vendor == Vendor.MYSQL ? Vendor.MARIADB : Vendor.MYSQL);
        this.database = primary.createDatabase();
        this.createTables = createTables;
        try {
            this.proxy = TcpProxy.to(primary.port());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    TcpProxy proxy() {
        return proxy;
    }

    String database() {
        return database;
    }

    @Override
    public void demote() throws SQLException {
        standby.execute("CREATE DATABASE " + database);
        createTables.accept(standby.jdbcUrl(database));
        primary.execute("SET GLOBAL read_only = 1");
        try (Connection from = primary.connect();
                Connection to = standby.connect()) {
            for (String table : standby.execute("SHOW TABLES IN " + database)) {
                copy(from, to, database + "." + table);
            }
        }
    }

    private static void copy(Connection from, Connection to, String table) throws SQLException {
        try (Statement select = from.createStatement();
                ResultSet rows = select.executeQuery("SELECT * FROM " + table)) {
            int columns = rows.getMetaData().getColumnCount();
            try (PreparedStatement insert =
                    to.prepareStatement("REPLACE " + table + " VALUES " + MySqlKeys.markers(columns))) {
                while (rows.next()) {
                    for (int column = 1; column <= columns; column++) {
                        insert.setObject(column, rows.getObject(column));
                    }
                    insert.executeUpdate();
                }
            }
        }
    }

    @Override
    public void promote() {
        proxy.redirect(standby.port());
    }

    @Override
    public void close() throws IOException {
        primary.execute("SET GLOBAL read_only = 0");
        proxy.close();
    }
}
