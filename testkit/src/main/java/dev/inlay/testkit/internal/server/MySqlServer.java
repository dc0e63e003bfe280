package dev.inlay.testkit.internal.server;

import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.redis.TestCertificate;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A server of MariaDB or MySQL. Its defaults are unfavourable: Latin-1, no strict mode, no backslash escapes, repeatable read, and a time
 * zone other than UTC.
 */
public final class MySqlServer implements AutoCloseable {

    public static final String PASSWORD = "s3/cr@t:pw";

    private static final Map<Vendor, MySqlServer> SHARED = new EnumMap<>(Vendor.class);
    private static final AtomicInteger DATABASES = new AtomicInteger();

    /** Who makes a server, or a driver. */
    public enum Vendor {
        MARIADB,
        MYSQL;

        /** For the driver of this vendor, and the user {@code shop}. */
        public String url(int port, String database) {
            return "jdbc:" + name().toLowerCase(Locale.ROOT) + "://127.0.0.1:" + port + "/" + database
                    + "?allowPublicKeyRetrieval=true&user=shop&password=" + PASSWORD;
        }
    }

    private final Vendor vendor;
    private final int port = FreePorts.find();
    private final Path folder;
    private final List<String> command = new ArrayList<>();
    private ChildProcess process;

    /** @param options of the server, which replace those of this class */
    public MySqlServer(Vendor vendor, Path folder, boolean hasTls, String... options)
            throws IOException, InterruptedException {
        this.vendor = vendor;
        this.folder = folder;
        List<String> common = List.of(
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + folder.resolve("data"),
                "--innodb-flush-log-at-trx-commit=2");
        install(common);
        command.add(vendor == Vendor.MARIADB ? ServerPrograms.find("mariadbd") : ServerPrograms.find("mysqld"));
        command.addAll(common);
        command.addAll(List.of(
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--socket=" + folder.resolve("socket"),
                "--character-set-server=latin1",
                "--sql-mode=NO_BACKSLASH_ESCAPES",
                "--default-time-zone=+09:00",
                "--max-allowed-packet=4M"));
        if (vendor == Vendor.MYSQL) {
            // The driver sends texts as digits when backslashes do not escape.
            command.addAll(
                    List.of("--max-allowed-packet=8M", "--mysqlx=off", "--skip-log-bin", "--performance-schema=off"));
        }
        if (hasTls) {
            TestCertificate certificate = TestCertificate.create();
            Files.writeString(authority(), certificate.authority());
            command.add("--ssl-cert=" + Files.writeString(folder.resolve("cert.pem"), certificate.certificate()));
            command.add("--ssl-key=" + Files.writeString(folder.resolve("key.pem"), certificate.key()));
        } else {
            command.add(vendor == Vendor.MARIADB ? "--skip-ssl" : "--tls-version=");
        }
        command.addAll(List.of(options));
        process = start();
        execute("CREATE USER shop@'%' IDENTIFIED BY '" + PASSWORD + "'");
        execute("GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, INDEX ON *.* TO shop@'%'");
    }

    /** The {@linkplain #shared(Vendor) shared} MariaDB. */
    public static MySqlServer shared() {
        return shared(Vendor.MARIADB);
    }

    /** A server with TLS that runs until the tests end. */
    public static synchronized MySqlServer shared(Vendor vendor) {
        return SHARED.computeIfAbsent(vendor, absent -> {
            try {
                Path target = Files.createDirectories(Path.of("target").toAbsolutePath());
                MySqlServer server = new MySqlServer(vendor, Files.createTempDirectory(target, "mysql"), true);
                Runtime.getRuntime().addShutdownHook(new Thread(server::close));
                return server;
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    /** Creates an empty database, and returns its name. */
    public String createDatabase() {
        String name = "shop" + DATABASES.incrementAndGet();
        execute("CREATE DATABASE " + name);
        return name;
    }

    /** For the driver of the server's vendor. */
    public String jdbcUrl(String database) {
        return vendor.url(port, database);
    }

    private void install(List<String> common) throws IOException, InterruptedException {
        List<String> install = new ArrayList<>(common);
        install.add(
                0,
                vendor == Vendor.MARIADB ? ServerPrograms.find("mariadb-install-db") : ServerPrograms.find("mysqld"));
        install.addAll(
                vendor == Vendor.MARIADB
                        ? List.of("--auth-root-authentication-method=normal", "--skip-test-db", "--skip-name-resolve")
                        : List.of("--initialize-insecure"));
        Path log = folder.resolve("install.log");
        Process installing = new ProcessBuilder(install)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        // Debian's MariaDB has a program with the name mysqld, too, which fails here.
        if (installing.waitFor() != 0) {
            throw new IllegalStateException(Files.readString(log) + " (expected: the program of " + vendor
                    + ", as docs/contributing/tests.md says)");
        }
    }

    private ChildProcess start() {
        ChildProcess started = ChildProcess.start(command, Map.of(), folder.resolve("log"));
        started.awaitReady(() -> {
            try (Connection connection = connect()) {
                return connection.isValid(1);
            } catch (SQLException notYet) {
                return false;
            }
        });
        return started;
    }

    /** Kills the server, and starts it again. */
    public void restart(Runnable meanwhile) {
        close();
        meanwhile.run();
        startAgain();
    }

    /** Starts the server after {@link #close}, with its data. */
    public void startAgain() {
        FreePorts.awaitFree(port);
        process = start();
    }

    public int port() {
        return port;
    }

    public Path authority() {
        return folder.resolve("authority.pem");
    }

    public static String dsn(int port) {
        return "shop:" + PASSWORD + "@tcp(127.0.0.1:" + port + ")/";
    }

    public TestManifest manifest(String schema) {
        return TestManifest.of("state.mysql")
                .with("connectionString", dsn(port))
                .with("schemaName", schema);
    }

    /** A connection of the administrator. */
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(
                "jdbc:mariadb://127.0.0.1:" + port + "/?user=root&allowMultiQueries=true&allowPublicKeyRetrieval=true");
    }

    /** Returns the rows of the first statement, with tabs between the columns. */
    public List<String> execute(String sql) {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            List<String> lines = new ArrayList<>();
            if (statement.execute(sql)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    List<String> columns = new ArrayList<>();
                    for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                        columns.add(rows.getString(i));
                    }
                    lines.add(String.join("\t", columns));
                }
            }
            return lines;
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** Kills the server. */
    @Override
    public void close() {
        process.handle().destroyForcibly();
        process.handle().onExit().join();
    }
}
