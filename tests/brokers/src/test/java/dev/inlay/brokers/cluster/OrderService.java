package dev.inlay.brokers.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.mysql.internal.MySqlStateStoreFactory;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** A process of order-service with {@link ObservedJobs}, which reaches its database through a proxy of its own. */
final class OrderService implements AutoCloseable {

    private static final Path JAR = Path.of("../../order-service/target/order-service.jar");

    final int port = FreePorts.find();
    final TcpProxy database;

    private final ChildProcess process;

    /** @param properties for a database on a port */
    OrderService(Path application, Path folder, int databasePort, IntFunction<List<String>> properties)
            throws IOException {
        database = TcpProxy.to(databasePort);
        Path home = Files.createTempDirectory(folder, "instance");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "-cp",
                application.resolve("classes") + ":" + application.resolve("lib/*") + ":"
                        + placeOf(MySqlStateStoreFactory.class) + ":" + placeOf(org.mariadb.jdbc.Driver.class),
                "dev.inlay.samples.order.OrderServiceApplication",
                "--spring.main.sources=" + ObservedJobs.class.getName(),
                "--server.address=127.0.0.1",
                "--server.port=" + port,
                "--inlay.host-address=127.0.0.1"));
        command.addAll(properties.apply(database.port()));
        process = ChildProcess.start(command, Map.of("HOME", home.toString()), home.resolve("log.txt"));
    }

    /** The sample lacks the components for MySQL. */
    private static Path placeOf(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    /** Unpacks the sample into a folder, and adds the jobs. */
    static void install(Path application) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(JAR);
                Stream<Path> files = Files.walk(jar.getPath("BOOT-INF"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                try (InputStream content = Files.newInputStream(file)) {
                    copy(
                            content,
                            application.resolve(
                                    file.subpath(1, file.getNameCount()).toString()));
                }
            }
        }
        String jobs = ObservedJobs.class.getName().replace('.', '/') + ".class";
        try (InputStream content = ObservedJobs.class.getResourceAsStream("/" + jobs)) {
            copy(content, application.resolve("classes").resolve(jobs));
        }
    }

    private static void copy(InputStream content, Path target) throws IOException {
        Files.createDirectories(target.getParent());
        Files.copy(content, target);
    }

    void awaitReady() {
        process.awaitReady(() -> !linesAfter("Serving calls of app id").isEmpty());
    }

    void signal(String name) {
        ProcessSignals.send(name, process.handle().pid());
    }

    void awaitExit() {
        assertThat(process.handle().onExit()).succeedsWithin(Duration.ofMinutes(1));
    }

    /** The rest of each line of its log that contains a text. */
    List<String> linesAfter(String text) {
        return process.lines().stream()
                .filter(line -> line.contains(text))
                .map(line -> line.substring(line.indexOf(text) + text.length()))
                .toList();
    }

    /** The first warnings and errors of its log, and the first causes of failed requests. */
    List<String> problems() {
        List<String> lines = process.lines();
        Stream<String> warnings = lines.stream()
                .filter(line -> line.contains(" WARN ") || line.contains(" ERROR "))
                .filter(line -> !line.contains("500 Server Error"))
                .limit(30);
        // Only the first line of its stack trace says why a request has failed.
        Stream<String> causes = lines.stream()
                .filter(line -> line.matches("[\\w.$]+Exception: .*"))
                .distinct()
                .limit(10);
        return Stream.concat(warnings, causes).toList();
    }

    @Override
    public void close() throws IOException {
        process.handle().destroyForcibly();
        process.close();
        database.close();
    }
}
