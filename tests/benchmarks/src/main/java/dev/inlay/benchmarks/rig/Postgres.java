package dev.inlay.benchmarks.rig;

import dev.inlay.testkit.process.FreePorts;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/** A PostgreSQL server that writes its log before it confirms a commit. */
public final class Postgres implements DatabaseServer {

    /** Also the name of the database. Needs no password. */
    public static final String USER = "postgres";

    private final EmbeddedPostgres server;
    private int databases;

    /** Starts a server that does not wait for the disk ({@code fsync} is off). */
    public Postgres() throws IOException {
        this("off");
    }

    private Postgres(String fsync) throws IOException {
        server = EmbeddedPostgres.builder()
                .setPort(FreePorts.find())
                .setPGStartupWait(Duration.ofSeconds(60))
                .setServerConfig("synchronous_commit", "on")
                .setServerConfig("fsync", fsync)
                .start();
    }

    /** Starts a server that waits for the disk, as in production. */
    public static Postgres withFsync() throws IOException {
        return new Postgres("on");
    }

    @Override
    public int port() {
        return server.getPort();
    }

    public String url() {
        return "postgres://" + USER + "@127.0.0.1:" + port() + "/" + USER + "?sslmode=disable";
    }

    @Override
    public String newDatabase(String prefix) throws IOException {
        databases++;
        String name = prefix + databases;
        try (Connection connection = server.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE " + name);
        } catch (SQLException e) {
            throw new IOException("the database " + name + " cannot be created", e);
        }
        return "jdbc:postgresql://127.0.0.1:" + port() + "/" + name;
    }

    @Override
    public List<String> clusterProperties(String jdbcUrl) {
        return List.of(
                "--inlay.cluster.store=postgresql",
                "--spring.datasource.url=" + jdbcUrl,
                "--spring.datasource.username=" + USER);
    }

    @Override
    public Path libraries(Settings settings) {
        return settings.libraries("jdbc");
    }

    @Override
    public long walBytes() throws IOException {
        try (Connection connection = server.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement();
                ResultSet position = statement.executeQuery("SELECT pg_current_wal_insert_lsn() - '0/0'")) {
            position.next();
            return position.getLong(1);
        } catch (SQLException e) {
            throw new IOException("the position in the write-ahead log cannot be read", e);
        }
    }

    @Override
    public MeasuredProcess processes() throws IOException {
        try (Connection connection = server.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement();
                ResultSet backend = statement.executeQuery("SELECT pg_backend_pid()")) {
            backend.next();
            return new MeasuredProcess(
                    ProcessHandle.of(backend.getLong(1))
                            .flatMap(ProcessHandle::parent)
                            .orElseThrow(),
                    true);
        } catch (SQLException e) {
            throw new IOException("the process of PostgreSQL cannot be found", e);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
