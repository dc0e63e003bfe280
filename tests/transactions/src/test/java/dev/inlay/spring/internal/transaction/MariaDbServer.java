package dev.inlay.spring.internal.transaction;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The server of Debian's package {@code mariadb-server-core}, which needs no set-up for a child process. */
public final class MariaDbServer implements AutoCloseable {

    private static final Path SERVER = Path.of("/usr/sbin/mariadbd");

    private final int port;
    private final ChildProcess server;

    /** Starts a server that keeps its data in this folder. */
    public MariaDbServer(Path folder) {
        assumeTrue(
                Files.isExecutable(SERVER), "skipped: MariaDB is not installed (apt-get install mariadb-server-core)");
        port = FreePorts.find();
        List<String> command = List.of(
                SERVER.toString(),
                "--no-defaults",
                "--user=root",
                "--skip-grant-tables",
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--socket=" + folder.resolve("socket"),
                "--datadir=" + folder);
        server = ChildProcess.start(command, Map.of(), folder.resolve("log"));
        server.awaitReady(() -> server.lines().stream().anyMatch(line -> line.contains("ready for connections")));
    }

    public static String url(int port) {
        return "jdbc:mariadb://127.0.0.1:" + port + "/shop?createDatabaseIfNotExist=true";
    }

    public int port() {
        return port;
    }

    @Override
    public void close() {
        server.close();
    }
}
