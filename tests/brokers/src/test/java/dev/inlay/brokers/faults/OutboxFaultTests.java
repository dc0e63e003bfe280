package dev.inlay.brokers.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.brokers.PostgresServer;
import dev.inlay.brokers.faults.BrokerFaults.Broker;
import dev.inlay.brokers.faults.EventFlow.Result;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Two instances of an application store orders in PostgreSQL and publish an event for each, while the database, the broker and
 * the applications are killed, and their connections cut, at random. The system properties are those of {@link BrokerFaults}.
 */
class OutboxFaultTests {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxFaultTests.class);

    /** The log is that of the sidecar, which Spring Boot does not know. */
    private static final List<String> JVM = List.of(
            "-Xmx256m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xshare:auto",
            "-Dorg.springframework.boot.logging.LoggingSystem=none");

    private static final int THREADS = 4;

    private final BrokerFaults brokers = new RedisFaultTests();
    private final List<ChildProcess> processes = new ArrayList<>();
    private final int brokerPort = FreePorts.find();
    private final int databasePort = FreePorts.find();
    private String databaseUrl = "";
    private int starts;

    @TempDir
    Path folder;

    @Test
    void the_events_that_arrive_are_those_of_the_committed_transactions_in_their_order() throws Exception {
        Random random = new Random(BrokerFaults.SEED);
        try (PostgresServer postgres = PostgresServer.start();
                Broker broker = brokers.startBroker(folder, brokerPort);
                TcpProxy databaseProxy = TcpProxy.between(databasePort, postgres.port());
                TcpProxy brokerProxy = TcpProxy.between(brokerPort, broker.port())) {
            String name = postgres.createDatabase();
            databaseUrl = postgres.jdbcUrl(name).replace(":" + postgres.port() + "/", ":" + databasePort + "/");
            createTables(new JdbcTemplate(postgres.database(name)));
            Files.writeString(manifests().resolve("pubsub.yaml"), brokers.component(brokerPort));
            processes.addAll(List.of(start(0), start(1), start(2)));

            JdbcTemplate database = new JdbcTemplate(postgres.database(name));
            await().atMost(Duration.ofMinutes(3)).until(() -> count(database, "orders") > 0);

            int faults = 0;
            long end =
                    System.nanoTime() + Duration.ofSeconds(BrokerFaults.SECONDS).toNanos();
            for (; faults < 5 || System.nanoTime() < end; faults++) {
                Thread.sleep(BrokerFaults.PAUSE_MILLIS / 2 + random.nextInt(BrokerFaults.PAUSE_MILLIS));
                // Each kind once at first, because a run has only a few faults.
                switch (faults < 5 ? faults : random.nextInt(7)) {
                    case 0 -> {
                        broker.kill();
                        Thread.sleep(random.nextInt(BrokerFaults.PAUSE_MILLIS));
                        broker.start();
                    }
                    case 1 -> {
                        postgres.kill();
                        Thread.sleep(random.nextInt(BrokerFaults.PAUSE_MILLIS));
                        postgres.restart();
                    }
                    case 2 -> brokerProxy.cut();
                    case 3 -> databaseProxy.cut();
                    default -> restart(random.nextInt(processes.size()));
                }
            }
            kill(0);
            kill(1);
            processes.add(startPublisher(0));

            List<NumberedEvent> orders = database.queryForList("SELECT event FROM orders", String.class).stream()
                    .map(NumberedEvent::parse)
                    .toList();
            await().pollInterval(Duration.ofSeconds(1))
                    .atMost(Duration.ofMinutes(3))
                    .untilAsserted(() -> {
                        assertThat(result(orders).missing()).isZero();
                        assertThat(database.queryForObject("SELECT COUNT(*) FROM inlay_outbox", Long.class))
                                .isZero();
                    });
            LOG.info("{} faults in {} s, seed {}: {}", faults, BrokerFaults.SECONDS, BrokerFaults.SEED, result(orders));
            assertThat(new HashSet<>(received())).isEqualTo(new HashSet<>(orders));
            assertThat(result(orders).disordered())
                    .as("seed %d", BrokerFaults.SEED)
                    .isZero();
        } finally {
            processes.forEach(ChildProcess::close);
        }
    }

    private static long count(JdbcTemplate database, String table) {
        Long count = database.queryForObject("SELECT COUNT(*) FROM " + table, Long.class);
        return count == null ? 0 : count;
    }

    private static void createTables(JdbcTemplate database) {
        database.execute("CREATE TABLE orders (event VARCHAR(100) PRIMARY KEY)");
        database.execute("CREATE TABLE counters (key INT PRIMARY KEY, number BIGINT NOT NULL)");
        database.update("INSERT INTO counters SELECT key, 0 FROM generate_series(0, ?) AS key", OrderProcess.KEYS - 1);
    }

    private Path manifests() throws IOException {
        return Files.createDirectories(folder.resolve("manifests"));
    }

    private Path receivedEvents() {
        return folder.resolve("receive.events");
    }

    private List<NumberedEvent> received() {
        return NumberedEvent.Log.read(receivedEvents());
    }

    private Result result(List<NumberedEvent> orders) {
        return Result.of(orders, received());
    }

    /** @param index 0 and 1 store orders, 2 receives their events */
    private ChildProcess start(int index) throws IOException {
        return index < 2
                ? startPublisher(THREADS)
                : start(
                        EventProcess.class,
                        "receive",
                        manifests().toString(),
                        receivedEvents().toString());
    }

    private ChildProcess startPublisher(int threads) throws IOException {
        return start(
                OrderProcess.class,
                manifests().toString(),
                databaseUrl,
                Integer.toString(threads),
                Long.toString(BrokerFaults.SEED));
    }

    private ChildProcess start(Class<?> main, String... arguments) {
        return ChildProcess.start(
                ChildProcess.javaCommand(JVM, main, arguments),
                Map.of("HOME", folder.toString()),
                folder.resolve(main.getSimpleName() + "-" + starts++ + ".log"));
    }

    private void restart(int index) throws IOException {
        kill(index);
        processes.set(index, start(index));
    }

    private void kill(int index) {
        processes.get(index).handle().destroyForcibly();
        processes.get(index).close();
    }
}
