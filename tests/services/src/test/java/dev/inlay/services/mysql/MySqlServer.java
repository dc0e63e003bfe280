package dev.inlay.services.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.services.ServerPrograms;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A server of MariaDB, or of MySQL if {@code -Dtest.mysqld} has the path of that program. Its defaults are unfavourable: Latin-1, no strict
 * mode, no backslash escapes, and a time zone other than UTC.
 */
public final class MySqlServer implements AutoCloseable {

    static final String PASSWORD = "s3/cr@t:pw";

    private static final String MYSQLD = System.getProperty("test.mysqld", "");
    private static @Nullable MySqlServer shared;

    private final int port = FreePorts.find();
    private final Path folder;
    private final List<String> command = new ArrayList<>();
    private ChildProcess process;

    MySqlServer(Path folder, boolean hasTls) throws IOException, InterruptedException {
        this.folder = folder;
        List<String> common = List.of(
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + folder.resolve("data"),
                "--innodb-flush-log-at-trx-commit=2");
        install(common);
        command.add(MYSQLD.isEmpty() ? ServerPrograms.find("mariadbd") : MYSQLD);
        command.addAll(common);
        command.addAll(List.of(
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--socket=" + folder.resolve("socket"),
                "--character-set-server=latin1",
                "--sql-mode=NO_BACKSLASH_ESCAPES",
                "--default-time-zone=+09:00",
                "--max-allowed-packet=4M"));
        if (!MYSQLD.isEmpty()) {
            command.addAll(List.of("--mysqlx=off", "--skip-log-bin"));
        }
        if (hasTls) {
            TestCertificate certificate = TestCertificate.create();
            Files.writeString(authority(), certificate.authority());
            command.add("--ssl-cert=" + Files.writeString(folder.resolve("cert.pem"), certificate.certificate()));
            command.add("--ssl-key=" + Files.writeString(folder.resolve("key.pem"), certificate.key()));
        } else {
            command.add(MYSQLD.isEmpty() ? "--skip-ssl" : "--tls-version=");
        }
        process = start();
        execute("CREATE USER shop@'%' IDENTIFIED BY '" + PASSWORD + "'");
        execute("GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, INDEX ON *.* TO shop@'%'");
    }

    /** A server with TLS that runs until the tests end. */
    public static synchronized MySqlServer shared() {
        if (shared == null) {
            try {
                Path target = Files.createDirectories(Path.of("target").toAbsolutePath());
                shared = new MySqlServer(Files.createTempDirectory(target, "mysql"), true);
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
            Runtime.getRuntime().addShutdownHook(new Thread(shared::close));
        }
        return shared;
    }

    private void install(List<String> common) throws IOException, InterruptedException {
        List<String> install = new ArrayList<>(common);
        install.add(0, MYSQLD.isEmpty() ? ServerPrograms.find("mariadb-install-db") : MYSQLD);
        install.addAll(
                MYSQLD.isEmpty()
                        ? List.of("--auth-root-authentication-method=normal", "--skip-test-db", "--skip-name-resolve")
                        : List.of("--initialize-insecure"));
        Path log = folder.resolve("install.log");
        Process installing = new ProcessBuilder(install)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertThat(installing.waitFor()).as(Files.readString(log)).isZero();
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
    void restart(Runnable meanwhile) {
        close();
        meanwhile.run();
        FreePorts.awaitFree(port);
        process = start();
    }

    public int port() {
        return port;
    }

    Path authority() {
        return folder.resolve("authority.pem");
    }

    public static String dsn(int port) {
        return "shop:" + PASSWORD + "@tcp(127.0.0.1:" + port + ")/";
    }

    TestManifest manifest(String schema) {
        return TestManifest.of("state.mysql")
                .with("connectionString", dsn(port))
                .with("schemaName", schema);
    }

    /** A connection of the administrator. */
    Connection connect() throws SQLException {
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

    @Override
    public void close() {
        process.handle().destroyForcibly();
        process.handle().onExit().join();
    }
}
