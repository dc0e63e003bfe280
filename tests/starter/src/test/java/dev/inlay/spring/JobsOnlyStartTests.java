package dev.inlay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootVersion;

/** What Inlay adds to a web application that has only jobs and tasks, as the only member of a cluster, after a task has run. */
@Tag("slow")
class JobsOnlyStartTests {

    /** Reactor's and Inlay's timers have a thread for each core. */
    private static final int CORES = 2;

    /** With every pool at the size that it can reach during a start. Their idle threads end after a minute. */
    private static final int MAX_THREADS = 20;

    private static final int MAX_LINES = 5;

    private static final Pattern THREAD_OF_INLAY =
            Pattern.compile("(inlay|parallel|boundedElastic|reactor|grpc|PostgreSQL|CompletableFuture|ForkJoin).*");

    /** With the driver for PostgreSQL. */
    private static final int MAX_JARS = 35;

    private static final Pattern OF_SPRING_JDBC =
            Pattern.compile("^(HikariCP|spring-(jdbc|tx|boot-(starter-jdbc|jdbc|persistence|sql|transaction)))\\b");

    private static EmbeddedPostgres postgres;
    private static ChildProcess application;
    private static int port;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        postgres = EmbeddedPostgres.builder()
                .setPort(FreePorts.find())
                .setPGStartupWait(Duration.ofMinutes(1))
                .start();
        port = FreePorts.find();
        Path built = builtFolder("jobs");
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:ActiveProcessorCount=" + CORES,
                "-Duser.home=" + home,
                "-cp",
                built.resolve("classes").toAbsolutePath()
                        + File.pathSeparator
                        + Files.readString(built.resolve("runtime.classpath")),
                "dev.inlay.benchmarks.startup.jobs.JobsApplication",
                "--server.address=127.0.0.1",
                "--server.port=" + port,
                "--spring.application.name=shop",
                "--spring.datasource.url=" + postgres.getJdbcUrl("postgres", "postgres"),
                "--inlay.cluster.store=postgresql",
                "--logging.pattern.console=%logger %msg%n",
                "--logging.level.org.springframework.boot.availability=debug");
        application = ChildProcess.start(command, Map.of("HOME", home.toString()), home.resolve("output.log"));
        application.awaitReady(() -> application.lines().stream().anyMatch(line -> line.endsWith("ACCEPTING_TRAFFIC")));
        assertThat(get("/task")).isEqualTo("done");
    }

    @AfterAll
    static void stop() throws IOException {
        if (application != null) {
            application.close();
        }
        postgres.close();
    }

    private static String get(String path) throws IOException {
        try (InputStream response =
                URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
            return new String(response.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void onlyTheWebServerListens() throws IOException {
        Path process = Path.of("/proc", Long.toString(application.handle().pid()));
        Set<String> files = new HashSet<>();
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            descriptors.forEach(descriptor -> files.add(targetOf(descriptor)));
        }
        List<Integer> ports = new ArrayList<>();
        for (Path table : List.of(process.resolve("net/tcp"), process.resolve("net/tcp6"))) {
            for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                String[] fields = line.strip().split("\\s+", -1);
                boolean isListening = fields[3].equals("0A");
                if (isListening && files.contains("socket:[" + fields[9] + "]")) {
                    ports.add(Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16));
                }
            }
        }
        assertThat(ports).containsExactly(port);
    }

    private static String targetOf(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    @Test
    void theLibrariesKeepTheirBudget() throws IOException {
        List<String> added = new ArrayList<>(jarsOf("jobs"));
        added.removeAll(jarsOf("plain"));
        added.removeIf(OF_SPRING_JDBC.asPredicate());

        assertThat(added)
                .anyMatch(jar -> jar.contains("protobuf"))
                .noneMatch(Pattern.compile("grpc|netty|network|redis|lettuce|kubernetes|prometheus")
                        .asPredicate())
                .hasSizeLessThanOrEqualTo(MAX_JARS);
    }

    private static Path builtFolder(String application) {
        return Path.of(
                "../startup-applications",
                application,
                "target",
                SpringBootVersion.getVersion().startsWith("3.") ? "boot3" : "");
    }

    /** A module of Inlay may be a folder of classes, so each entry is the end of its path. */
    private static List<String> jarsOf(String application) throws IOException {
        return Stream.of(Files.readString(builtFolder(application).resolve("runtime.classpath"))
                        .split(File.pathSeparator))
                .map(Path::of)
                .map(path -> path.subpath(path.getNameCount() - 3, path.getNameCount())
                        .toString())
                .toList();
    }

    @Test
    void theClusterHasNoCertificateAuthority() throws SQLException {
        try (Connection connection = postgres.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("select 1 from inlay_cluster_documents where name = 'keys'")) {
            assertThat(found.next()).isFalse();
        }
    }

    @Test
    void theThreadsKeepTheirBudget() throws IOException {
        assertThat(get("/threads").lines().filter(THREAD_OF_INLAY.asMatchPredicate()))
                .contains("inlay-membership")
                .noneMatch(name -> name.matches(".*(epoll|kqueue|nio|grpc).*"))
                .hasSizeLessThanOrEqualTo(MAX_THREADS);
    }

    /** Even the first start, apart from the job that it stores. A slow machine also reports that the database has not answered yet. */
    @Test
    void theLogKeepsItsBudget() {
        assertThat(application.lines())
                .filteredOn(line -> line.matches("(dev\\.inlay\\.(?!benchmarks)|dapr\\.).*"))
                .filteredOn(line -> !line.contains("Scheduled the job 'nightly'") && !line.contains("is not ready yet"))
                .anyMatch(line -> line.endsWith("without dev.inlay:inlay-network"))
                .hasSizeLessThanOrEqualTo(MAX_LINES);
    }
}
