package dev.inlay.testkit.internal.postgres;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** PgBouncer in front of a server on the loopback interface. It ignores no startup parameter, and logs everybody in as {@code postgres}. */
public final class PgBouncer implements AutoCloseable {

    private final int port = FreePorts.find();
    private final ChildProcess process;

    /**
     * Starts it; skips the running test if it is not installed.
     *
     * @param mode {@code session} or {@code transaction}
     * @param sessions how many sessions it opens for a database
     */
    public PgBouncer(int serverPort, String mode, int sessions, Path folder) throws IOException {
        Optional<String> program = Stream.concat(
                        Stream.of("/usr/sbin"), Stream.of(System.getenv("PATH").split(File.pathSeparator)))
                .map(path -> path + "/pgbouncer")
                .filter(path -> Files.isExecutable(Path.of(path)))
                .findFirst();
        assumeTrue(program.isPresent(), "skipped: PgBouncer is not installed (apt-get install pgbouncer)");
        Path settings = Files.writeString(
                folder.resolve("pgbouncer-" + port + ".ini"),
                String.join(
                        "\n",
                        "[databases]",
                        // With these, its sessions look most like those of a direct connection.
                        "* = client_encoding=UTF8 datestyle=ISO host=127.0.0.1 user=postgres port=" + serverPort,
                        "[pgbouncer]",
                        "listen_addr = 127.0.0.1",
                        "listen_port = " + port,
                        "unix_socket_dir =",
                        "auth_type = any",
                        "pool_mode = " + mode,
                        "default_pool_size = " + sessions,
                        "server_round_robin = 1",
                        "server_login_retry = 1",
                        ""));
        List<String> command = new ArrayList<>(List.of(program.get(), settings.toString()));
        if (System.getProperty("user.name").equals("root")) {
            // It does not run as root.
            command.add(1, "--user=nobody");
        }
        ChildProcess started = ChildProcess.start(command, Map.of(), folder.resolve("pgbouncer-" + port + ".log"));
        started.awaitReady(() -> started.lines().stream().anyMatch(line -> line.contains("process up")));
        process = started;
    }

    public int port() {
        return port;
    }

    @Override
    public void close() {
        process.close();
    }
}
