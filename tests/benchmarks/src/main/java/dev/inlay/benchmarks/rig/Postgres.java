package dev.inlay.benchmarks.rig;

import dev.inlay.testkit.process.FreePorts;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;

/** A PostgreSQL server that writes its log before it confirms a commit, but does not wait for the disk ({@code fsync} is off). */
public final class Postgres implements AutoCloseable {

    /** Also the name of the database. Needs no password. */
    public static final String USER = "postgres";

    private final EmbeddedPostgres server;

    public Postgres() throws IOException {
        server = EmbeddedPostgres.builder()
                .setPort(FreePorts.find())
                .setPGStartupWait(Duration.ofSeconds(60))
                .setServerConfig("synchronous_commit", "on")
                .start();
    }

    public int port() {
        return server.getPort();
    }

    public String url() {
        return "postgres://" + USER + "@127.0.0.1:" + port() + "/" + USER + "?sslmode=disable";
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
