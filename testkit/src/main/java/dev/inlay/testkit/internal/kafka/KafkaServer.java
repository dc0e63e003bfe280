package dev.inlay.testkit.internal.kafka;

import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;

/**
 * Kafka's own broker, one node with KRaft, as a child process. It keeps its port and its data when it is killed and started
 * again. Needs {@code org.apache.kafka:kafka_2.13} on the class path of the tests. Methods block.
 */
public final class KafkaServer implements AutoCloseable {

    private static final List<String> JVM =
            List.of("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xshare:auto");

    /** Any id in Kafka's form. */
    private static final String CLUSTER = "AAAAAAAAAAEAAAAAAAAAAQ";

    private final int port;
    private final int securePort;
    private final Path properties;
    private ChildProcess process;

    private KafkaServer(int port, int securePort, Path properties) {
        this.port = port;
        this.securePort = securePort;
        this.properties = properties;
        this.process = run();
    }

    /**
     * Starts a broker with an empty log, and waits until it answers.
     *
     * @param folder an empty folder for its data, its properties and its output
     * @param settings lines of {@code server.properties}, which replace those here
     */
    public static KafkaServer start(Path folder, String... settings) throws IOException {
        return startBehind(0, folder, settings);
    }

    /**
     * Starts a broker whose listener {@code SECURE} is reached through a proxy.
     *
     * @param proxy the port that it names to clients; 0 for its own
     */
    public static KafkaServer startBehind(int proxy, Path folder, String... settings) throws IOException {
        int port = FreePorts.find();
        int controller = FreePorts.find();
        int secure = FreePorts.find();
        String standard = """
                process.roles=broker,controller
                node.id=1
                controller.quorum.voters=1@127.0.0.1:%2$d
                controller.listener.names=CONTROLLER
                listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d,SECURE://127.0.0.1:%3$d
                advertised.listeners=PLAINTEXT://127.0.0.1:%1$d,SECURE://127.0.0.1:%5$d
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SECURE:PLAINTEXT
                log.dirs=%4$s
                offsets.topic.num.partitions=1
                offsets.topic.replication.factor=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                group.initial.rebalance.delay.ms=0
                broker.heartbeat.interval.ms=200
                broker.session.timeout.ms=2000
                """.formatted(port, controller, secure, folder.resolve("log"), proxy == 0 ? secure : proxy);
        // Of two lines with the same name, the last one counts.
        return format(folder, port, secure, standard + String.join("\n", settings) + "\n");
    }

    /**
     * Starts a second broker of the same cluster, with the id 2. This one stays the controller.
     *
     * @param folder an empty folder
     */
    public KafkaServer addBroker(Path folder) throws IOException {
        int other = FreePorts.find();
        int secure = FreePorts.find();
        return format(
                folder,
                other,
                secure,
                Files.readString(properties) + """
                process.roles=broker
                node.id=2
                listeners=PLAINTEXT://127.0.0.1:%1$d,SECURE://127.0.0.1:%2$d
                advertised.listeners=PLAINTEXT://127.0.0.1:%1$d,SECURE://127.0.0.1:%2$d
                log.dirs=%3$s
                """.formatted(other, secure, folder.resolve("log")));
    }

    private static KafkaServer format(Path folder, int port, int secure, String settings) throws IOException {
        Path properties = Files.writeString(folder.resolve("server.properties"), settings);
        run("kafka.tools.StorageTool", properties, "format", "--cluster-id", CLUSTER, "--config", properties.toString())
                .handle()
                .onExit()
                .join();
        return new KafkaServer(port, secure, properties);
    }

    private ChildProcess run() {
        ChildProcess started = run("kafka.Kafka", properties, properties.toString());
        started.awaitReady(this::answers);
        return started;
    }

    /** The class is not on the class path of this module. */
    private static ChildProcess run(String main, Path properties, String... arguments) {
        return ChildProcess.start(
                ChildProcess.javaCommand(JVM, main, arguments), Map.of(), properties.resolveSibling(main + ".log"));
    }

    private boolean answers() throws InterruptedException {
        try (Admin admin = Admin.create(Map.of(
                AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, address(),
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, 5_000,
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, 5_000))) {
            return !admin.describeCluster().nodes().get().isEmpty();
        } catch (ExecutionException notYet) {
            return false;
        }
    }

    /** The process of the broker. */
    public ProcessHandle process() {
        return process.handle();
    }

    public int port() {
        return port;
    }

    /** The port of the listener {@code SECURE}. */
    public int securePort() {
        return securePort;
    }

    /** As {@code host:port}. */
    public String address() {
        return "127.0.0.1:" + port;
    }

    /** The listener {@code SECURE}, whose protocol is for the settings of the test. */
    public String secureAddress() {
        return "127.0.0.1:" + securePort;
    }

    /** Kills the process without warning, as {@code kill -9} does. */
    public void kill() {
        process.handle().destroyForcibly();
        process.close();
    }

    /** Shuts the broker down as an operator does: it hands over its partitions first. */
    public void stop() {
        process.handle().destroy();
        process.handle().onExit().join();
    }

    /** Starts the broker again, on the same port and with the same data, and waits until it answers. */
    public void restart() {
        process.close();
        process = run();
    }

    @Override
    public void close() {
        process.close();
    }
}
