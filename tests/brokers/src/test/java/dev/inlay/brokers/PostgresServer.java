package dev.inlay.brokers;

import dev.inlay.testkit.internal.postgres.PostgresPair;
import dev.inlay.testkit.process.FreePorts;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * A PostgreSQL server as processes of their own, which can be killed and started again with its data. The user {@code postgres}
 * needs no password.
 */
public final class PostgresServer implements AutoCloseable {

    private static final String USER = "postgres";
    private static final Duration START_LIMIT = Duration.ofSeconds(60);

    private final AtomicInteger databases = new AtomicInteger();
    private final int port = FreePorts.find();
    private final Path data;
    private EmbeddedPostgres server;

    private PostgresServer() throws IOException {
        data = Files.createTempDirectory("postgres");
        server = startProcesses();
    }

    /** Starts an empty server on a free port. */
    public static PostgresServer start() throws IOException {
        return new PostgresServer();
    }

    /** Starts a primary and a standby with their data in this folder. */
    static PostgresPair startPair(Path folder) throws IOException, SQLException {
        return new PostgresPair(folder, PostgresServer::startProcesses);
    }

    private EmbeddedPostgres startProcesses() throws IOException {
        return startProcesses(data, port);
    }

    private static EmbeddedPostgres startProcesses(Path data, int port) throws IOException {
        return EmbeddedPostgres.builder()
                .setPort(port)
                .setDataDirectory(data)
                .setCleanDataDirectory(false)
                .setPGStartupWait(START_LIMIT)
                // The default would lose the last transactions in a crash.
                .setServerConfig("synchronous_commit", "on")
                .setServerConfig("shared_preload_libraries", "pg_stat_statements")
                .start();
    }

    /** Creates an empty database and returns its name. */
    public String createDatabase() throws SQLException {
        String name = "test_" + databases.incrementAndGet();
        try (Connection connection = database(USER).getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("create database " + name);
        }
        return name;
    }

    /** Connections to a database by JDBC. */
    public DataSource database(String name) {
        return server.getDatabase(USER, name);
    }

    /** The address of a database, as Dapr's components and {@code psql} take it. */
    public String url(String database) {
        return "postgres://" + USER + "@127.0.0.1:" + port + "/" + database + "?sslmode=disable";
    }

    /** The address of a database for JDBC, with the user. */
    public String jdbcUrl(String database) {
        return server.getJdbcUrl(USER, database);
    }

    public int port() {
        return port;
    }

    /** Ends all its processes at once, as a crash does. */
    public void kill() throws IOException {
        long pid = Long.parseLong(
                Files.readAllLines(data.resolve("postmaster.pid")).get(0).strip());
        ProcessHandle main = ProcessHandle.of(pid).orElseThrow();
        // The main process first, because it would replace the others.
        List<ProcessHandle> processes =
                Stream.concat(Stream.of(main), main.descendants()).toList();
        processes.forEach(ProcessHandle::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }

    /** Starts the server again on the same port, with the data that it had when it was killed. */
    public void restart() throws IOException {
        // Logs that there is nothing to stop, and releases the folder.
        server.close();
        server = startProcesses();
    }

    @Override
    public void close() throws IOException {
        server.close();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
