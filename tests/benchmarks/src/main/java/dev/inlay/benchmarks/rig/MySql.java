package dev.inlay.benchmarks.rig;

import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A server of MySQL or MariaDB with the usual settings, which waits for the disk before it confirms a commit. Like {@link Postgres}, it has
 * no TLS and only one log. Applications use the driver of its vendor.
 */
public final class MySql implements DatabaseServer {

    private static final Pattern LOG_POSITION = Pattern.compile("Log sequence number\\s+(\\d+)");

    /** Of what Hikari recommends for MySQL's driver. Without the first, each write of an application takes two round trips. */
    private static final String TUNING =
            "&useLocalSessionState=true&elideSetAutoCommits=true&rewriteBatchedStatements=true&cachePrepStmts=true&prepStmtCacheSqlLimit=2048";

    private final Vendor vendor;
    private final MySqlServer server;

    public MySql(Rig rig, Vendor vendor) throws IOException {
        this.vendor = vendor;
        try {
            server = new MySqlServer(
                    vendor,
                    rig.newFolder("mysql"),
                    false,
                    "--innodb-flush-log-at-trx-commit=1",
                    "--character-set-server=utf8mb4",
                    "--default-time-zone=SYSTEM",
                    "--max-allowed-packet=16M",
                    // InnoDB bypasses the cache of the file system, which PostgreSQL uses.
                    "--innodb-buffer-pool-size=1G",
                    // As much as PostgreSQL writes between two checkpoints.
                    vendor == Vendor.MYSQL ? "--innodb-redo-log-capacity=1G" : "--innodb-log-file-size=1G",
                    "--max-connections=300");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the start of " + label(vendor) + " was interrupted", e);
        }
        server.execute("SET GLOBAL sql_mode = DEFAULT");
    }

    /** Returns the name in the table. */
    public static String label(Vendor vendor) {
        return vendor == Vendor.MYSQL ? "MySQL" : "MariaDB";
    }

    /** Keeps the driver with which this JVM administers the servers from the JVMs that it starts, which inherit its class path. */
    public static void hideDriver() {
        System.setProperty(
                "java.class.path",
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .filter(entry -> !new File(entry).getName().startsWith("mariadb-java-client"))
                        .collect(Collectors.joining(File.pathSeparator)));
    }

    @Override
    public int port() {
        return server.port();
    }

    @Override
    public String newDatabase(String prefix) {
        return server.jdbcUrl(server.createDatabase()) + (vendor == Vendor.MYSQL ? TUNING : "");
    }

    @Override
    public List<String> clusterProperties(String jdbcUrl) {
        return List.of("--inlay.cluster.store=mysql", "--spring.datasource.url=" + jdbcUrl);
    }

    @Override
    public Path libraries(Settings settings) {
        return settings.libraries("mysql");
    }

    @Override
    public long walBytes() throws IOException {
        Matcher position =
                LOG_POSITION.matcher(server.execute("SHOW ENGINE INNODB STATUS").get(0));
        if (!position.find()) {
            throw new IOException("the status of InnoDB has no position in the redo log");
        }
        return Long.parseLong(position.group(1));
    }

    @Override
    public MeasuredProcess processes() throws IOException {
        String pid =
                Files.readString(Path.of(server.execute("SELECT @@pid_file").get(0)));
        return new MeasuredProcess(ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow());
    }

    @Override
    public void close() {
        server.close();
    }
}
