package dev.inlay.brokers.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.EmbeddedRedis;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Three instances of order-service and their database under load, through each kind of fault once. With {@code
 * -Dinlay.cluster.chaos-minutes=3} all instances are restarted, the faults repeat for that long, and their times are limited.
 */
class ClusterChaosTests {

    private static final Duration LENGTH = Duration.ofMinutes(Long.getLong("inlay.cluster.chaos-minutes", 0));
    private static final boolean IS_LONG = !LENGTH.isZero();

    /** A job that began this long before a fault may not have been recorded. */
    private static final Duration UNRECORDED = Duration.ofSeconds(5);

    @TempDir
    private static Path application;

    @TempDir
    private Path folder;

    private int databasePort = FreePorts.find();
    private final OrderLoad load = new OrderLoad();
    private final List<OrderService> all = new ArrayList<>();
    private final List<OrderService> running = new ArrayList<>();
    private final List<Loss> losses = new ArrayList<>();

    private Callable<AutoCloseable> launcher;
    private AutoCloseable database;
    private IntFunction<List<String>> properties;

    /** While an instance was dead to the others. */
    private record Loss(OrderService instance, Instant from, Instant until) {}

    private record Run(OrderService instance, String job, Instant at) {}

    @BeforeAll
    static void install() throws Exception {
        OrderService.install(application);
    }

    @AfterEach
    void stop() throws Exception {
        load.close();
        for (OrderService instance : all) {
            System.out.println(instance.port + ":\n" + String.join("\n", instance.problems()));
            instance.close();
        }
        database.close();
    }

    @Test
    void onPostgresNothingIsLostOrDoneTwice() throws Exception {
        launcher = () -> EmbeddedPostgres.builder()
                .setPort(databasePort)
                .setDataDirectory(folder.resolve("data"))
                .setCleanDataDirectory(false)
                .setPGStartupWait(Calls.TIMEOUT)
                .setServerConfig("synchronous_commit", "on")
                .start();
        properties = port -> List.of(
                "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres",
                "--inlay.cluster.store=postgresql");
        runFaults("PostgreSQL");
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void onMySqlNothingIsLostOrDoneTwice(ChaosDatabase.Kind kind) throws Exception {
        ChaosDatabase server = kind.start(folder);
        databasePort = server.port();
        launcher = () -> {
            if (database != null) {
                server.restart();
            }
            return server;
        };
        properties = server::propertiesAt;
        runFaults(kind.name());
    }

    @Test
    void onRedisNothingIsLostOrDoneTwice() throws Exception {
        Path data = Files.createDirectory(folder.resolve("data"));
        launcher = () -> EmbeddedRedis.start(databasePort, "dir " + data, "appendonly yes", "appendfsync always");
        properties = port -> List.of(
                "--spring.data.redis.host=127.0.0.1",
                "--spring.data.redis.port=" + port,
                "--inlay.cluster.store=redis");
        runFaults("Redis");
    }

    private void runFaults(String name) throws Exception {
        database = launcher.call();
        for (OrderService instance : List.of(launch(), launch(), launch())) {
            admit(instance);
        }
        load.awaitActors(running);
        Instant start = Instant.now();
        load.start(IS_LONG ? 100 : 40);
        assertThat(load.settle()).as("failures at the start").isEmpty();
        do {
            restartInTurn(IS_LONG ? 3 : 1);
            report(name, "SIGSTOP", suspend(running.get(0)));
            report(name, "a partition", partition(running.get(1)));
            report(name, "kill -9", kill(running.get(2)));
            // Last, because results that wait for the database would die with an instance.
            report(name, "a restart of the database", restartDatabase());
        } while (Instant.now().isBefore(start.plus(LENGTH)));
        Instant end = Instant.now();
        load.close();
        load.settle();

        load.assertEachAcknowledgedOrderCountsOnce();
        assertEachReminderFires();
        assertEachJobRunsOnce(end);
        assertThePeriodicJobRunsOnOneInstanceAtATime();
        System.out.printf(
                "%s: %d requests acknowledged in %d s, %d reminders, %d runs of jobs%n",
                name,
                load.successes(),
                Duration.between(start, end).toSeconds(),
                load.customers().size(),
                runs().size());
    }

    private OrderService launch() throws Exception {
        OrderService instance = new OrderService(application, folder, databasePort, properties);
        all.add(instance);
        return instance;
    }

    private void admit(OrderService instance) {
        instance.awaitReady();
        running.add(instance);
        load.add(instance);
    }

    private void restartInTurn(int count) throws Exception {
        while (running.size() < 3) {
            admit(launch());
        }
        for (OrderService old : List.copyOf(running.subList(0, count))) {
            admit(launch());
            running.remove(old);
            load.drain(old);
            old.signal("TERM");
            old.awaitExit();
            assertThat(load.settle()).as("failures in a rolling restart").isEmpty();
        }
    }

    private Duration suspend(OrderService victim) throws Exception {
        Instant from = Instant.now();
        victim.signal("STOP");
        Duration takeover = awaitTakeover(victim, from);
        victim.signal("CONT");
        readmit(victim, from);
        return takeover;
    }

    private Duration partition(OrderService victim) {
        Instant from = Instant.now();
        victim.database.swallowReplies();
        Duration takeover = awaitTakeover(victim, from);
        victim.database.passReplies();
        // As the peers of a healed network reset connections that have lost data.
        victim.database.cut();
        readmit(victim, from);
        return takeover;
    }

    private Duration kill(OrderService victim) throws Exception {
        Instant from = Instant.now();
        victim.signal("KILL");
        running.remove(victim);
        Duration takeover = awaitTakeover(victim, from);
        losses.add(new Loss(victim, from, Instant.now()));
        return takeover;
    }

    /** Returns the time from the return of the database. */
    private Duration restartDatabase() throws Exception {
        Map<OrderService, Integer> lapses =
                running.stream().collect(Collectors.toMap(instance -> instance, ClusterChaosTests::lapses));
        database.close();
        FreePorts.awaitFree(databasePort);
        // Longer than a lease in the long form.
        await().pollDelay(Duration.ofSeconds(IS_LONG ? 7 : 1)).until(() -> true);
        database = launcher.call();
        Instant back = Instant.now();
        // Actors answer until the next renewal, which notices the restart of an SQL server and cancels the calls in
        // progress.
        if (!(database instanceof EmbeddedRedis)) {
            await("each instance to drop its actors")
                    .atMost(OrderLoad.PATIENCE)
                    .until(() -> running.stream().allMatch(instance -> lapses(instance) > lapses.get(instance)));
        }
        load.awaitActors(running);
        return Duration.between(back, Instant.now());
    }

    private static int lapses(OrderService instance) {
        return instance.linesAfter("has lost its lease in the cluster, because").size();
    }

    private Duration awaitTakeover(OrderService victim, Instant from) {
        load.remove(victim);
        load.awaitActors(running.stream().filter(other -> !other.equals(victim)).toList());
        return Duration.between(from, Instant.now());
    }

    private void readmit(OrderService victim, Instant from) {
        load.awaitActors(List.of(victim));
        losses.add(new Loss(victim, from, Instant.now()));
        load.add(victim);
    }

    private void report(String name, String fault, Duration recovery) {
        System.out.printf(
                "%s, %s: actors answered after %d ms, %d requests failed%n",
                name, fault, recovery.toMillis(), load.settle().size());
        if (IS_LONG) {
            assertThat(recovery).as(fault).isLessThan(Duration.ofSeconds(10));
        }
    }

    private void assertEachReminderFires() {
        await().atMost(OrderLoad.PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(linesAfter("CustomerActor").stream()
                                .filter(line -> line.contains(" has ordered for "))
                                .map(line -> line.replaceAll(".*: (\\S+) has ordered for .*", "$1"))
                                .toList())
                        .containsAll(load.customers()));
    }

    private void assertEachJobRunsOnce(Instant end) {
        List<String> scheduled = linesAfter(ObservedJobs.SCHEDULED).stream()
                .map(line -> line.split(" ", -1))
                .filter(words -> words.length == 2 && Long.parseLong(words[1]) < end.toEpochMilli())
                .map(words -> words[0])
                .toList();
        assertThat(scheduled).hasSizeGreaterThan(50);
        await().atMost(OrderLoad.PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(runs().stream().map(Run::job).toList()).containsAll(scheduled));

        Map<String, List<Run>> byJob = runs().stream().collect(Collectors.groupingBy(Run::job));
        byJob.remove(ObservedJobs.PERIODIC);
        assertThat(byJob.values())
                .as("jobs that ran again although their instance was alive")
                .filteredOn(runs -> runs.stream().filter(run -> !wasLost(run)).count() > 1)
                .isEmpty();
    }

    private void assertThePeriodicJobRunsOnOneInstanceAtATime() {
        List<Instant> times = runs().stream()
                .filter(run -> run.job().equals(ObservedJobs.PERIODIC) && !wasLost(run))
                .map(Run::at)
                .sorted()
                .toList();
        long seconds =
                Duration.between(times.get(0), times.get(times.size() - 1)).toSeconds();

        // The first may have been late.
        assertThat((long) times.size()).isBetween(seconds / 4, seconds + 3);
        assertThat(times.get(times.size() - 1))
                .isAfter(losses.get(losses.size() - 1).from());
    }

    private boolean wasLost(Run run) {
        return losses.stream()
                .anyMatch(loss -> loss.instance().equals(run.instance())
                        && run.at().isAfter(loss.from().minus(UNRECORDED))
                        && run.at().isBefore(loss.until()));
    }

    private List<Run> runs() {
        return all.stream()
                .flatMap(instance -> instance.linesAfter(ObservedJobs.RUNNING).stream()
                        .map(line -> line.split(" ", -1))
                        .filter(words -> words.length == 2)
                        .map(words -> new Run(instance, words[0], Instant.ofEpochMilli(Long.parseLong(words[1])))))
                .sorted(Comparator.comparing(Run::at))
                .toList();
    }

    private List<String> linesAfter(String text) {
        return all.stream()
                .flatMap(instance -> instance.linesAfter(text).stream())
                .toList();
    }
}
