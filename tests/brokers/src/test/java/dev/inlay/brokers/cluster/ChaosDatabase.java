package dev.inlay.brokers.cluster;

import dev.inlay.brokers.PostgresServer;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A database server of its own for a test that kills it, or its clients. */
interface ChaosDatabase extends AutoCloseable {

    /** MariaDB and MySQL each get the driver of their vendor. */
    enum Kind {
        POSTGRESQL,
        MARIADB,
        MYSQL;

        ChaosDatabase start(Path folder) throws IOException, InterruptedException {
            if (this == POSTGRESQL) {
                return new Postgres(PostgresServer.start());
            }
            Path data = Files.createTempDirectory(folder, "database");
            // Only a commit that is written through outlasts a crash of the server.
            MySqlServer server =
                    new MySqlServer(Vendor.valueOf(name()), data, false, "--innodb-flush-log-at-trx-commit=1");
            return new MySql(server, server.createDatabase());
        }
    }

    int port();

    String jdbcUrl();

    /** For an application with a {@code DataSource}. */
    List<String> properties();

    /** For an application without one, which reaches the server at a port. */
    List<String> propertiesAt(int port);

    void kill() throws IOException;

    void restart() throws IOException;

    @Override
    void close() throws IOException;

    record Postgres(PostgresServer server) implements ChaosDatabase {

        @Override
        public int port() {
            return server.port();
        }

        @Override
        public String jdbcUrl() {
            return server.jdbcUrl("postgres");
        }

        @Override
        public List<String> properties() {
            return propertiesAt(port());
        }

        @Override
        public List<String> propertiesAt(int port) {
            return List.of(
                    "--spring.datasource.url=" + jdbcUrl().replace(":" + port() + "/", ":" + port + "/"),
                    "--inlay.cluster.store=postgresql");
        }

        @Override
        public void kill() throws IOException {
            server.kill();
        }

        @Override
        public void restart() throws IOException {
            server.restart();
        }

        @Override
        public void close() throws IOException {
            server.close();
        }
    }

    record MySql(MySqlServer server, String database) implements ChaosDatabase {

        @Override
        public int port() {
            return server.port();
        }

        @Override
        public String jdbcUrl() {
            return server.jdbcUrl(database);
        }

        @Override
        public List<String> properties() {
            return List.of("--spring.datasource.url=" + jdbcUrl(), "--inlay.cluster.store=mysql");
        }

        @Override
        public List<String> propertiesAt(int port) {
            return List.of(
                    "--inlay.cluster.metadata.connectionString=" + MySqlServer.dsn(port) + database,
                    "--inlay.cluster.store=mysql");
        }

        @Override
        public void kill() {
            server.close();
        }

        @Override
        public void restart() {
            server.startAgain();
        }

        @Override
        public void close() {
            server.close();
        }
    }
}
