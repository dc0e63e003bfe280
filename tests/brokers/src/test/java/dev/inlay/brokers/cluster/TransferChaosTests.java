package dev.inlay.brokers.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.transfers.TransferService;
import dev.inlay.testkit.internal.postgres.PgBouncer;
import dev.inlay.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Three instances move money between accounts in their own tables, while one after the other is killed and replaced. Each is killed while it has an
 * activity just after or just before its commit. {@code -Dinlay.transfers.count=2000} makes it last longer.
 */
class TransferChaosTests {

    private static final int COUNT = Integer.getInteger("inlay.transfers.count", 60);
    private static final int PER_SECOND = 10 + COUNT / 200;
    private static final int ACCOUNTS = 20;

    private static final Duration BETWEEN_KILLS = Duration.ofSeconds(3);
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** The log is that of the sidecar, which Spring Boot does not know. */
    private static final List<String> JVM = List.of(
            "-Xmx256m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Dorg.springframework.boot.logging.LoggingSystem=none");

    @TempDir
    private Path folder;

    private final Random random = new Random(Long.getLong("inlay.seed", 1));
    private final List<Instance> all = new ArrayList<>();
    private final List<Instance> running = new ArrayList<>();
    private final long[] balances = new long[ACCOUNTS];
    private final List<String> properties = new ArrayList<>();
    private boolean hasNetwork = true;
    private int transfers;

    private ChaosDatabase server;
    private SingleConnectionDataSource connection;
    private JdbcTemplate database;
    private Instant lastTransfer;

    private record Instance(ChildProcess process, Path home) {

        boolean hasPrinted(String text) {
            process.checkAlive();
            return process.lines().contains(text);
        }
    }

    @AfterEach
    void stop() throws IOException {
        for (Instance instance : all) {
            kill(instance);
            instance.process().lines().stream()
                    .filter(line -> line.matches("(?i).*(warn|error|not started).*"))
                    .limit(20)
                    .forEach(System.out::println);
        }
        connection.destroy();
        server.close();
    }

    @ParameterizedTest
    @EnumSource
    void everyBalanceIsExactAfterKills(ChaosDatabase.Kind kind) throws Exception {
        server = kind.start(folder);
        properties.addAll(server.properties());
        transferAndKill();
    }

    @Test
    void soItIsBehindPgBouncerWhenTheInstancesFindThatTheyCannotConnect() throws Exception {
        server = ChaosDatabase.Kind.POSTGRESQL.start(folder);
        try (PgBouncer pooler = new PgBouncer(server.port(), "transaction", 40, folder)) {
            properties.addAll(server.propertiesAt(pooler.port()));
            properties.add("--spring.datasource.hikari.data-source-properties.prepareThreshold=0");
            transferWithoutNetwork();
        }
    }

    @Test
    void soItIsOnMySqlWithoutPorts() throws Exception {
        server = ChaosDatabase.Kind.MYSQL.start(folder);
        properties.addAll(server.properties());
        properties.add("--inlay.cluster.calls=database");
        transferWithoutNetwork();
    }

    private void transferWithoutNetwork() throws Exception {
        hasNetwork = false;
        transferAndKill();

        // The others were held in an activity when they were killed.
        patiently().until(() -> {
            order();
            return running.stream().allMatch(each -> each.hasPrinted(TransferService.BOOKED));
        });
        assertThat(all)
                .allSatisfy(instance -> assertThat(instance.process().lines())
                        .noneMatch(line -> line.contains("gets no actors or workflows"))
                        .filteredOn(line -> line.contains("through the database. Service invocation"))
                        .hasSizeLessThanOrEqualTo(1));
    }

    private void transferAndKill() throws Exception {
        connection = new SingleConnectionDataSource(server.jdbcUrl(), true);
        database = new JdbcTemplate(connection);
        createTables();
        for (int i = 0; i < 3; i++) {
            launch();
        }
        patiently().until(() -> running.stream().allMatch(each -> each.hasPrinted(TransferService.READY)));
        Instant begin = Instant.now();
        lastTransfer = begin;

        int kills = 0;
        while (kills < 2 || transfers < COUNT) {
            killOldest(kills++ % 2 == 0 ? TransferService.AFTER_COMMIT : TransferService.BEFORE_COMMIT);
            launch();
        }
        Instant lastKill = Instant.now();
        patiently()
                .untilAsserted(() -> assertThat(ids("SELECT id FROM transfers WHERE debit IS NULL"))
                        .as("transfers that have not ended")
                        .isEmpty());

        System.out.printf(
                "%d transfers and %d kills in %d s; the last ended %d s later%n",
                transfers,
                kills,
                Duration.between(begin, lastKill).toSeconds(),
                Duration.between(lastKill, Instant.now()).toSeconds());
        assertThat(database.queryForList("SELECT balance FROM accounts ORDER BY id", Long.class).stream()
                        .mapToLong(Long::longValue)
                        .toArray())
                .containsExactly(balances);
        assertThat(ids("SELECT id FROM bookings")).hasSize(2 * transfers);
        assertThat(ids("SELECT t.id FROM transfers t JOIN bookings b"
                        + " ON b.id = t.debit AND b.transfer = t.id AND b.amount = -t.amount"))
                .as("transfers whose workflow has got the result of the debit that was committed")
                .hasSize(transfers);
    }

    private void createTables() {
        database.execute("CREATE TABLE accounts (id INT PRIMARY KEY, balance BIGINT NOT NULL)");
        for (int id = 0; id < ACCOUNTS; id++) {
            database.update("INSERT INTO accounts VALUES (?, 0)", id);
        }
        database.execute("CREATE TABLE bookings (id SERIAL PRIMARY KEY, transfer INT, amount INT)");
        database.execute("CREATE TABLE transfers (id INT PRIMARY KEY, source INT, target INT, amount INT,"
                + " started BOOLEAN DEFAULT false, debit BIGINT)");
    }

    private List<Long> ids(String query) {
        return database.queryForList(query, Long.class);
    }

    private static ConditionFactory patiently() {
        return await().atMost(PATIENCE).pollInterval(Duration.ofMillis(200)).pollInSameThread();
    }

    private void launch() throws IOException {
        Path home = Files.createTempDirectory(folder, "instance");
        String name = "instance" + all.size() + ".localhost";
        List<String> jvm = new ArrayList<>(JVM);
        if (!hasNetwork) {
            jvm.add("-Djdk.net.hosts.file=" + Files.writeString(home.resolve("hosts"), hostsFor(name)));
        }
        List<String> command = new ArrayList<>(ChildProcess.javaCommand(
                jvm,
                TransferService.class,
                "--spring.application.name=transfers",
                "--inlay.isolated=false",
                "--inlay.workflows.compact-history=true",
                "--inlay.cluster.init-timeout=3m",
                "--inlay.host-address=" + (hasNetwork ? "127.0.0.1" : name)));
        command.addAll(properties);
        Instance instance =
                new Instance(ChildProcess.start(command, Map.of("HOME", home.toString()), home.resolve("log")), home);
        all.add(instance);
        running.add(instance);
    }

    /** An instance knows only its own name, so it finds no other instance. */
    private static String hostsFor(String name) throws IOException {
        return "127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName() + " " + name + "\n";
    }

    /** Leaves one that is ready, while the replacement of the last victim may still be starting. */
    private void killOldest(String point) throws IOException {
        Instant earliest = Instant.now().plus(BETWEEN_KILLS);
        patiently().until(() -> {
            order();
            return Instant.now().isAfter(earliest)
                    && running.subList(0, 2).stream().allMatch(each -> each.hasPrinted(TransferService.READY));
        });
        Instance victim = running.remove(0);
        Files.createFile(victim.home().resolve(point));
        patiently().until(() -> {
            order();
            return victim.hasPrinted(TransferService.HELD);
        });
        kill(victim);
    }

    /** Adds the transfers that have become due since the last call. */
    private void order() {
        Duration interval = Duration.ofSeconds(1).dividedBy(PER_SECOND);
        for (; lastTransfer.isBefore(Instant.now()); lastTransfer = lastTransfer.plus(interval)) {
            int source = random.nextInt(ACCOUNTS);
            int target = (source + 1 + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
            int amount = 1 + random.nextInt(1_000);
            database.update(
                    "INSERT INTO transfers (id, source, target, amount) VALUES (?, ?, ?, ?)",
                    ++transfers,
                    source,
                    target,
                    amount);
            balances[source] -= amount;
            balances[target] += amount;
        }
    }

    private static void kill(Instance instance) {
        instance.process().handle().destroyForcibly();
        instance.process().close();
    }
}
