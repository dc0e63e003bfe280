package dev.inlay.releases;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.redis.EmbeddedRedis;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** The instances of the newest release are replaced, in a cluster one by one, while each uses actors, state, events, jobs, tasks and workflows. */
class RollingUpgradeTests {

    private static final int INSTANCES = 2;

    /** What a retry would hide from the program. */
    private static final Pattern TROUBLE = Pattern.compile("Refused a call|has lost its lease| WARN .*Contract");

    private final List<ChildProcess> started = new ArrayList<>();
    private Application shop = Application.SHOP_ON_SQL;

    @TempDir
    Path folder;

    @AfterEach
    void stopInstances() {
        started.forEach(ChildProcess::close);
    }

    /** Version 1 is what an application without the property has. The new instances keep the property, as a user would. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void onPostgresqlNoCallFailsAndNothingIsLost(int defaults) throws IOException {
        try (EmbeddedPostgres server = EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(1))
                .start()) {
            new JdbcTemplate(server.getPostgresDatabase()).execute("create schema shop");
            upgrade(
                    "--inlay.defaults=" + defaults,
                    "--inlay.cluster.store=postgresql",
                    // The new instances must find the tables in the schema of the pool.
                    "--spring.datasource.hikari.connection-init-sql=set search_path to shop",
                    "--spring.datasource.url=" + server.getJdbcUrl("postgres", "postgres"));
        }
    }

    @Test
    void onMariaDbNoCallFailsAndNothingIsLost(@TempDir Path data) throws Exception {
        try (MySqlServer server = new MySqlServer(MySqlServer.Vendor.MARIADB, data, false)) {
            upgrade(
                    "--inlay.defaults=3",
                    "--inlay.cluster.store=mysql",
                    "--spring.datasource.url=" + server.jdbcUrl(server.createDatabase()));
        }
    }

    /** The first deployment closes the ports, so the release must call through the database, too. The second opens them again. */
    @Test
    void noCallFailsWhileDeploymentsTurnTheCallsThroughTheDatabaseOnAndOff() throws IOException {
        try (EmbeddedPostgres server = EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(1))
                .start()) {
            String[] store = {
                "--inlay.cluster.store=postgresql",
                "--spring.datasource.url=" + server.getJdbcUrl("postgres", "postgres")
            };
            startRelease(store);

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

    @Test
    void onRedisNoCallFailsAndNothingIsLost() throws IOException {
        shop = Application.SHOP_ON_REDIS;
        try (EmbeddedRedis server = EmbeddedRedis.start()) {
            upgrade(
                    "--inlay.cluster.store=redis",
                    "--spring.data.redis.host=127.0.0.1",
                    "--spring.data.redis.port=" + server.port());
        }
    }

    @Test
    void anApplicationWithADataSourceFindsTheDataOfItsFilesWithoutASetting() throws IOException {
        try (EmbeddedPostgres server = EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(1))
                .start()) {
            String database = "--spring.datasource.url=" + server.getJdbcUrl("postgres", "postgres");
            Path home = runSingleRelease(database);

            start(home, Repository.current(), database);
            start(Repository.current(), database);

            stopAndCheckAllWork();
        }
    }

    @Test
    void anApplicationWithADataSourceAndDataInRedisIsToldTheOneStep() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.start();
                EmbeddedPostgres server = EmbeddedPostgres.builder()
                        .setPGStartupWait(Duration.ofMinutes(1))
                        .start()) {
            String[] stores = {
                "--spring.datasource.url=" + server.getJdbcUrl("postgres", "postgres"),
                "--spring.data.redis.host=127.0.0.1",
                "--spring.data.redis.port=" + redis.port()
            };
            Path home = runSingleRelease(stores);

            Commands.Result refused = Commands.run(home, command(home, Repository.current(), stores));
            Matcher step = Pattern.compile("start with (inlay\\S+)\\.").matcher(refused.output());
            assertThat(step.find()).as(refused.output()).isTrue();
            start(home, Repository.current(), with(stores, "--" + step.group(1)));

            stopAndCheckAllWork();
        }
    }

    /** Returns the home folder of an instance without a cluster, which has stopped with open workflows and waiting tasks. */
    private Path runSingleRelease(String... store) throws IOException {
        Repository release = Release.NEWEST.repository();
        shop.compile(release, folder.resolve("classes"));
        Path home = Files.createTempDirectory(folder, "home");
        start(home, release, store);
        stopInstances();
        assertThat(printed("paid")).hasSizeLessThan(printed("billed").size());
        return home;
    }

    private void upgrade(String... store) throws IOException {
        startRelease(store);
        deploy(store);
        stopAndCheckAllWork();
    }

    private void startRelease(String... store) throws IOException {
        Repository release = Release.NEWEST.repository();
        shop.compile(release, folder.resolve("classes"));
        for (int i = 0; i < INSTANCES; i++) {
            start(release, store);
        }
    }

    private List<ChildProcess> running() {
        return List.copyOf(started.subList(started.size() - INSTANCES, started.size()));
    }

    private void deploy(String... store) throws IOException {
        for (ChildProcess old : running()) {
            start(Repository.current(), store);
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

    private static String[] with(String[] arguments, String another) {
        return Stream.concat(Stream.of(arguments), Stream.of(another)).toArray(String[]::new);
    }

    private void start(Repository libraries, String... store) throws IOException {
        start(Files.createTempDirectory(folder, "home"), libraries, store);
    }

    /** Returns when the instance has called each actor twice. */
    private void start(Path home, Repository libraries, String... store) throws IOException {
        ChildProcess instance =
                ChildProcess.start(command(home, libraries, store), Map.of(), home.resolve(started.size() + ".log"));
        started.add(instance);
        instance.awaitReady(() -> printed(instance, "ordered").size() >= 40);
    }

    private List<String> command(Path home, Repository libraries, String... store) throws IOException {
        List<String> command = Commands.java(
                home,
                shop.classPath(folder.resolve("classes"), libraries),
                "shop.Shop",
                "--spring.application.name=shop",
                "--inlay.workflows.queues.payments.concurrency=200",
                "--inlay.workflows.queues.payments.rate=100/s",
                "--inlay.host-address=127.0.0.1",
                // A start beside the load can stall the others on a small machine.
                "--inlay.cluster.lease=20s");
        command.addAll(List.of(store));
        return command;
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
