package dev.inlay.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * A RabbitMQ server as a child process, with ports and folders of its own. The program is that of the environment variable
 * {@code RABBITMQ_SERVER}, as of conda-forge's package {@code rabbitmq-server}, or an installed one; without it, the test is
 * skipped.
 */
final class RabbitServer implements AutoCloseable {

    /** Debian's program. That on the PATH would change the user and write to the folders of the system. */
    private static final String DEBIAN = "/usr/lib/rabbitmq/bin/rabbitmq-server";

    private final String program;
    private final Path folder;
    private final Map<String, String> environment;
    private final int port = FreePorts.find();

    /** Erlang's list of servers. Without one for this server, Erlang would start one that never ends. */
    private final ChildProcess names;

    private ChildProcess server;
    private int starts;

    private RabbitServer(String program, Path folder) throws IOException {
        this.program = program;
        this.folder = folder;
        String namesPort = Integer.toString(FreePorts.find());
        this.environment = Map.ofEntries(
                Map.entry("HOME", folder.toString()),
                // conda-forge has Erlang in the same folder.
                Map.entry("PATH", Path.of(program).getParent() + File.pathSeparator + System.getenv("PATH")),
                // Idle schedulers would spin, and take the cores from the tests.
                Map.entry("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", "+sbwt none +sbwtdcpu none +sbwtdio none"),
                Map.entry("ERL_EPMD_ADDRESS", "127.0.0.1"),
                Map.entry("ERL_EPMD_PORT", namesPort),
                Map.entry("RABBITMQ_NODENAME", "inlay@localhost"),
                Map.entry("RABBITMQ_NODE_IP_ADDRESS", "127.0.0.1"),
                Map.entry("RABBITMQ_NODE_PORT", Integer.toString(port)),
                Map.entry("RABBITMQ_DIST_PORT", Integer.toString(FreePorts.find())),
                Map.entry("RABBITMQ_MNESIA_BASE", folder.resolve("data").toString()),
                Map.entry("RABBITMQ_LOG_BASE", folder.resolve("log").toString()),
                Map.entry("RABBITMQ_LOGS", "-"),
                Map.entry("RABBITMQ_CONFIG_FILE", folder.resolve("rabbitmq").toString()),
                Map.entry(
                        "RABBITMQ_ENABLED_PLUGINS_FILE",
                        Files.writeString(folder.resolve("plugins"), "[].").toString()),
                // Replaces the shell of the script, which would survive the server.
                Map.entry("RUNNING_UNDER_SYSTEMD", "true"));
        this.names = ChildProcess.start(
                List.of(beside("epmd"), "-port", namesPort), environment, folder.resolve("epmd.log"));
        this.server = startProcess();
    }

    /**
     * Starts a server that keeps its data in this folder.
     *
     * @param settings as Erlang terms, since not all exist in {@code rabbitmq.conf}
     */
    static RabbitServer start(Path folder, String... settings) throws IOException {
        Optional<String> program = Stream.concat(
                        Stream.of(Optional.ofNullable(System.getenv("RABBITMQ_SERVER"))
                                .orElse(DEBIAN)),
                        Stream.of(System.getenv("PATH").split(File.pathSeparator))
                                .map(path -> path + "/rabbitmq-server"))
                .filter(path -> Files.isExecutable(Path.of(path)))
                .findFirst();
        assumeTrue(
                program.isPresent(),
                "skipped: RabbitMQ is not installed (set RABBITMQ_SERVER to the rabbitmq-server of RabbitMQ 4)");
        Files.writeString(folder.resolve("rabbitmq.config"), "[{rabbit, [" + String.join(", ", settings) + "]}].");
        return new RabbitServer(program.get(), folder);
    }

    /** A program of the server's installation. */
    private String beside(String name) {
        Path sibling = Path.of(program).resolveSibling(name);
        return Files.isExecutable(sibling) ? sibling.toString() : name;
    }

    /** Runs {@code rabbitmqctl}. */
    void control(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of(beside("rabbitmqctl")), Stream.of(arguments))
                                .toList())
                .redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    /** A connection of RabbitMQ's own client. */
    Connection connect() throws IOException, TimeoutException {
        ConnectionFactory connections = new ConnectionFactory();
        connections.setHost("127.0.0.1");
        connections.setPort(port);
        connections.setAutomaticRecoveryEnabled(false);
        return connections.newConnection();
    }

    private ChildProcess startProcess() {
        Path log = folder.resolve("rabbitmq-" + ++starts + ".log");
        ChildProcess process = ChildProcess.start(List.of(program), environment, log);
        process.awaitReady(() -> process.lines().stream().anyMatch(line -> line.contains("Server startup complete")));
        return process;
    }

    String uri() {
        return "amqp://guest:guest@127.0.0.1:" + port;
    }

    int port() {
        return port;
    }

    /** Ends the server as a crash does. */
    void kill() {
        server.handle().destroyForcibly();
        server.handle().onExit().join();
        server.close();
    }

    /** Ends the server as an administrator does. */
    void stop() {
        server.handle().destroy();
        server.handle().onExit().join();
        server.close();
    }

    /** Starts it again after {@link #kill()} or {@link #stop()}, with the data that it had written. */
    void restart() {
        server = startProcess();
    }

    @Override
    public void close() {
        kill();
        names.close();
    }
}
