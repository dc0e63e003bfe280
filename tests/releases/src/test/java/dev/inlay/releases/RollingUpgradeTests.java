package dev.inlay.releases;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.redis.EmbeddedRedis;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionManager;

/** The instances of a cluster of the last release are replaced one by one, while each uses actors, state, events, jobs, tasks and workflows. */
class RollingUpgradeTests {

    private static final String STARTER = "inlay-spring-boot-starter";
    private static final int INSTANCES = 2;

    /** What a retry would hide from the program. */
    private static final Pattern TROUBLE = Pattern.compile("Refused a call|has lost its lease| WARN .*Contract");

    private final List<ChildProcess> started = new ArrayList<>();
    private final List<String> modules = new ArrayList<>(List.of(STARTER));
    private final List<Path> ownLibraries = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stopInstances() {
        started.forEach(ChildProcess::close);
    }

    @Test
    void onPostgresqlNoCallFailsAndNothingIsLost() throws IOException, URISyntaxException {
        try (EmbeddedPostgres server = EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(1))
                .start()) {
            addJdbc();
            new JdbcTemplate(server.getPostgresDatabase()).execute("create schema shop");
            upgrade(
                    "--inlay.cluster.store=postgresql",
                    // A release may have its tables in another schema than the pool.
                    "--spring.datasource.hikari.connection-init-sql=set search_path to shop",
                    "--spring.datasource.url=" + server.getJdbcUrl("postgres", "postgres"));
        }
    }

    @Test
    void onMariaDbNoCallFailsAndNothingIsLost(@TempDir Path data) throws Exception {
        try (MySqlServer server = new MySqlServer(MySqlServer.Vendor.MARIADB, data, false)) {
            addJdbc();
            modules.add("inlay-component-mysql");
            upgrade(
                    "--inlay.defaults=2",
                    "--inlay.cluster.store=mysql",
                    "--spring.datasource.url=" + server.jdbcUrl(server.createDatabase()));
        }
    }

    /** The first deployment opens ports for the release, the second closes them, and the third opens them again. */
    @Test
    void noCallFailsWhileDeploymentsTurnTheCallsThroughTheDatabaseOnAndOff() throws IOException, URISyntaxException {
        try (EmbeddedPostgres server = EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(1))
                .start()) {
            addJdbc();
            String[] store = {
                "--inlay.cluster.store=postgresql",
                "--spring.datasource.url=" + server.getJdbcUrl("postgres", "postgres")
            };
            startRelease(store);

            deploy(with(store, "--inlay.cluster.calls=database"));
            assertThat(started).allMatch(RollingUpgradeTests::hasOpenedPort);
            deploy(with(store, "--inlay.cluster.calls=database"));
            assertThat(running()).noneMatch(RollingUpgradeTests::hasOpenedPort);
            deploy(store);
            assertThat(running()).allMatch(RollingUpgradeTests::hasOpenedPort);

            stopAndCheckAllWork();
        }
    }

    private static boolean hasOpenedPort(ChildProcess instance) {
        return printed(instance, "port").equals(List.of("true"));
    }

    private void addJdbc() throws URISyntaxException {
        for (Class<?> library : List.of(HikariDataSource.class, JdbcTemplate.class, TransactionManager.class)) {
            ownLibraries.add(Path.of(
                    library.getProtectionDomain().getCodeSource().getLocation().toURI()));
        }
    }

    @Test
    void onRedisNoCallFailsAndNothingIsLost() throws IOException {
        try (EmbeddedRedis server = EmbeddedRedis.start()) {
            upgrade(
                    "--inlay.cluster.store=redis",
                    "--spring.data.redis.host=127.0.0.1",
                    "--spring.data.redis.port=" + server.port());
        }
    }

    private void upgrade(String... store) throws IOException {
        startRelease(store);
        deploy(store);
        stopAndCheckAllWork();
        rollBackWithABacklog(Release.newest().repository(), store);
    }

    private void startRelease(String... store) throws IOException {
        Repository release = Release.newest().repository();
        Application.compile(
                Release.PROGRAMS.resolve("cluster"), release.dependencies(STARTER), folder.resolve("classes"));
        for (int i = 0; i < INSTANCES; i++) {
            start(release, store);
        }
    }

    private List<ChildProcess> running() {
        return List.copyOf(started.subList(started.size() - INSTANCES, started.size()));
    }

    private void deploy(String... store) throws IOException {
        for (ChildProcess old : running()) {
            // With a strict contract, work that an instance does not understand would wait.
            start(Repository.current(), with(store, "--inlay.contract.strict=true"));
            old.close();
            assertThat(printed(old, "stopped")).as("a graceful stop").hasSize(1);
        }
    }

    private void stopAndCheckAllWork() {
        ChildProcess last = started.get(started.size() - 1);
        List<String> acknowledged = printed("ordered");
        List<String> billed = printed("billed");
        last.awaitReady(() -> Set.copyOf(printed("received")).containsAll(acknowledged)
                && Set.copyOf(printed("triggered")).containsAll(acknowledged)
                && Set.copyOf(printed("invoiced")).containsAll(acknowledged));
        assertThat(billed).isNotEmpty();
        last.awaitReady(() -> Set.copyOf(printed("paid")).containsAll(billed));
        stopInstances();
        assertThat(printed("failed")).isEmpty();
        assertThat(started.stream().flatMap(each -> each.lines().stream()))
                .filteredOn(TROUBLE.asPredicate())
                .isEmpty();
        printed("counted").stream()
                .map(line -> line.split(" ", 2))
                .collect(groupingBy(words -> words[0], mapping(words -> Integer.valueOf(words[1]), toList())))
                .forEach((counter, counts) -> assertThat(counts.stream().sorted())
                        .as("the results of %s, with no call lost or doubled", counter)
                        .isEqualTo(
                                IntStream.rangeClosed(1, counts.size()).boxed().toList()));
    }

    /** The jobs wait in the queue of their method, where the release must find them. */
    private void rollBackWithABacklog(Repository release, String... store) throws IOException {
        started.clear();
        start(Repository.current(), with(store, "--inlay.jobs.exclude=*"));
        stopInstances();
        List<String> waiting = printed("ordered");
        assertThat(printed("triggered")).isEmpty();

        start(release, store);
        started.get(1)
                .awaitReady(() -> Set.copyOf(printed("triggered")).containsAll(waiting)
                        && Set.copyOf(printed("invoiced")).containsAll(waiting));
    }

    private static String[] with(String[] arguments, String another) {
        return Stream.concat(Stream.of(arguments), Stream.of(another)).toArray(String[]::new);
    }

    /** Returns when the instance has called each actor twice. */
    private void start(Repository libraries, String... store) throws IOException {
        Path home = Files.createTempDirectory(folder, "home");
        Set<Path> classPath = new LinkedHashSet<>(List.of(folder.resolve("classes")));
        for (String module : modules) {
            classPath.addAll(libraries.classPath(module));
        }
        classPath.addAll(ownLibraries);
        List<String> command = Commands.java(
                home,
                List.copyOf(classPath),
                "shop.Shop",
                "--spring.application.name=shop",
                "--inlay.workflows.queues.payments.concurrency=200",
                "--inlay.workflows.queues.payments.rate=100/s",
                "--inlay.host-address=127.0.0.1",
                // A start beside the load can stall the others on a small machine.
                "--inlay.cluster.lease=20s");
        command.addAll(List.of(store));
        ChildProcess instance = ChildProcess.start(command, Map.of(), home.resolve("output.log"));
        started.add(instance);
        instance.awaitReady(() -> printed(instance, "ordered").size() >= 40);
    }

    private List<String> printed(String word) {
        return started.stream().flatMap(each -> printed(each, word).stream()).toList();
    }

    /** The rest of each line that begins with this word. */
    private static List<String> printed(ChildProcess instance, String word) {
        return instance.lines().stream()
                .filter(line -> line.startsWith("> " + word))
                .map(line -> line.substring(word.length() + 2).strip())
                .toList();
    }
}
