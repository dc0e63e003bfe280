package dev.inlay.benchmarks;

import dev.inlay.testkit.process.FreePorts;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A PostgreSQL server that writes its log before it confirms a commit, but does not wait for the disk ({@code fsync} is off). */
final class Postgres implements AutoCloseable {

    /** Also the name of the database. Needs no password. */
    static final String USER = "postgres";

    private final EmbeddedPostgres server;
    private final ProcessHandle process;

    private Postgres(EmbeddedPostgres server, ProcessHandle process) {
        this.server = server;
        this.process = process;
    }

    static Postgres start() {
        try {
            // Not in the benchmark's folder: under root the server runs as another user. Closing it deletes the data.
            Path data = Files.createTempDirectory("postgres");
            EmbeddedPostgres server = EmbeddedPostgres.builder()
                    .setPort(FreePorts.find())
                    .setDataDirectory(data)
                    .setPGStartupWait(Duration.ofSeconds(60))
                    .setServerConfig("synchronous_commit", "on")
                    .start();
            String pid = Files.readAllLines(data.resolve("postmaster.pid")).get(0);
            return new Postgres(
                    server, ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start PostgreSQL", e);
        }
    }

    int port() {
        return server.getPort();
    }

    String url() {
        return "postgres://" + USER + "@127.0.0.1:" + port() + "/" + USER + "?sslmode=disable";
    }

    /** Each connection has a process of its own. */
    MeasuredProcess measured() {
        return new MeasuredProcess("postgres", process, true);
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot stop PostgreSQL", e);
        }
    }
}
