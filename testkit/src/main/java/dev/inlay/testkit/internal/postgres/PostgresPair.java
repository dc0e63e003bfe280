package dev.inlay.testkit.internal.postgres;

import static org.awaitility.Awaitility.await;

import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.process.TcpProxy;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * A PostgreSQL primary with a streaming standby, and an address that follows the primary. The user {@code postgres} needs no password.
 * Needs the JDBC driver.
 */
public final class PostgresPair implements Failover, Closeable {

    private static final String ADMINISTRATION = "postgres";

    private final Launcher launcher;
    private final Path folder;
    private final TcpProxy address;
    private Server primary;
    private Server standby;
    private boolean hasStandby;

    /** Starts a server, with a new cluster if the folder does not exist. Closing the result shuts it down and keeps the data. */
    @FunctionalInterface
    public interface Launcher {
        Closeable start(Path data, int port) throws IOException;
    }

    private record Server(Path data, int port, Closeable process) {}

    /** @param folder for the data, which the caller deletes */
    public PostgresPair(Path folder, Launcher launcher) throws IOException, SQLException {
        this.launcher = launcher;
        this.folder = folder;
        this.primary = start(folder.resolve("first"), FreePorts.find());
        this.standby = new Server(folder, FreePorts.find(), () -> {});
        this.address = TcpProxy.to(primary.port());
        ensureStandby();
    }

    private Server start(Path data, int port) throws IOException {
        return new Server(data, port, launcher.start(data, port));
    }

    /** After a failover, replaces the former primary by a standby of the new one, which restarts for that. */
    public void ensureStandby() throws IOException, SQLException {
        if (hasStandby) {
            return;
        }
        standby.process().close();
        primary.process().close();
        Path copy = Files.createTempDirectory(folder, "standby").resolve("data");
        try (Stream<Path> files = Files.walk(primary.data())) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(primary.data().relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        primary = start(primary.data(), primary.port());
        standby = startAsStandby(copy, standby.port(), "host=127.0.0.1 user=postgres port=" + primary.port());
        hasStandby = true;
        awaitReplication();
    }

    private Server startAsStandby(Path data, int port, String source) throws IOException {
        Files.createFile(data.resolve("standby.signal"));
        Files.writeString(
                data.resolve("postgresql.auto.conf"),
                "primary_conninfo = '" + source + "'\n" + "wal_retrieve_retry_interval = 50ms\nwal_keep_size = 64MB\n");
        return start(data, port);
    }

    /** Shuts the primary down and starts it again. */
    public void restartPrimary() throws IOException {
        primary.process().close();
        primary = start(primary.data(), primary.port());
    }

    /** The address that moves. */
    public TcpProxy address() {
        return address;
    }

    public int primaryPort() {
        return primary.port();
    }

    public int standbyPort() {
        return standby.port();
    }

    /** The JDBC URL of a database at hosts such as {@code 127.0.0.1:5432}. */
    public static String jdbcUrl(String hosts, String database) {
        return "jdbc:postgresql://" + hosts + "/" + database + "?user=postgres";
    }

    /** Executes a statement on the primary. Returns the first value of its result; empty if there is none. */
    public String execute(String database, String sql) throws SQLException {
        return execute(primary, database, sql);
    }

    private static String execute(Server server, String database, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(jdbcUrl("127.0.0.1:" + server.port(), database));
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            try (ResultSet rows = statement.getResultSet()) {
                return rows.next() ? String.valueOf(rows.getString(1)) : "";
            }
        }
    }

    /** Blocks until the standby has all that the primary has committed. */
    public void awaitReplication() throws SQLException {
        String position = execute(ADMINISTRATION, "select pg_current_wal_flush_lsn()");
        awaitOnStandby("select pg_last_wal_replay_lsn() >= '" + position + "'");
    }

    /** The standby gets nothing that is committed from now on, so that the next failover loses it. */
    public void stopReplication() throws SQLException {
        awaitReplication();
        execute(standby, ADMINISTRATION, "alter system set primary_conninfo = ''");
        execute(standby, ADMINISTRATION, "select pg_reload_conf()");
        awaitOnStandby(
                "select current_setting('primary_conninfo') = '' and not exists (select from pg_stat_wal_receiver)");
    }

    private void awaitOnStandby(String condition) {
        await().atMost(Calls.TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> execute(standby, ADMINISTRATION, condition).equals("t"));
    }

    /** Shuts the primary down, which sends the standby its last commits, and restarts it as a standby. */
    @Override
    public void demote() throws IOException {
        primary.process().close();
        // Without a source it keeps its own data, even what the standby lacks.
        primary = startAsStandby(primary.data(), primary.port(), "");
    }

    /** Makes the primary read-only and keeps its connections open, as some tools fence it. Instead of {@link #demote()}. */
    public void fence() throws SQLException {
        execute(ADMINISTRATION, "alter system set default_transaction_read_only = on");
        execute(ADMINISTRATION, "select pg_reload_conf()");
        await().atMost(Calls.TIMEOUT)
                .until(() ->
                        execute(ADMINISTRATION, "show transaction_read_only").equals("on"));
        awaitReplication();
    }

    @Override
    public void promote() throws SQLException {
        execute(standby, ADMINISTRATION, "select pg_promote()");
        Server former = primary;
        primary = standby;
        standby = former;
        hasStandby = false;
        address.redirect(primary.port());
    }

    @Override
    public void close() throws IOException {
        address.close();
        standby.process().close();
        primary.process().close();
    }
}
