package dev.inlay.brokers.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.brokers.faults.EventFlow.Result;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.process.TcpProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * 1,000 events a second while the broker and the applications are killed, and their connections cut, at random.
 *
 * <p>{@code -Dinlay.faults.seconds} sets how long, {@code -Dinlay.faults.seed} repeats a run as far as chance allows.
 */
abstract class BrokerFaults {

    private static final Logger LOG = LoggerFactory.getLogger(BrokerFaults.class);

    static final int SECONDS = Integer.getInteger("inlay.faults.seconds", 20);

    /** With the default, the first five faults are one of each kind. */
    static final long SEED = Long.getLong("inlay.faults.seed", Long.getLong("inlay.seed", 3));

    /** The time between two faults is up to twice as long. */
    static final int PAUSE_MILLIS = 2_000;

    @TempDir
    Path folder;

    /** A broker that keeps its messages when it is killed. */
    interface Broker extends AutoCloseable {

        int port();

        void kill() throws Exception;

        /** Starts it again with its data, on the same port. */
        void start() throws Exception;
    }

    /** @param proxy the port that applications connect to */
    abstract Broker startBroker(Path data, int proxy) throws Exception;

    /** The manifest of the component {@code pubsub}. */
    abstract String component(int proxy);

    @Test
    void nothing_is_lost_and_the_events_of_a_key_stay_in_order() throws Exception {
        Random random = new Random(SEED);
        int port = FreePorts.find();
        int faults = 0;
        try (Broker broker = startBroker(folder, port);
                TcpProxy proxy = TcpProxy.between(port, broker.port());
                EventFlow events = new EventFlow(folder, component(port))) {
            await().atMost(Duration.ofMinutes(2)).until(events::isFlowing);
            long end = System.nanoTime() + Duration.ofSeconds(SECONDS).toNanos();
            while (faults < 5 || System.nanoTime() < end) {
                Thread.sleep(PAUSE_MILLIS / 2 + random.nextInt(PAUSE_MILLIS));
                int fault = random.nextInt(10);
                faults++;
                switch (fault) {
                    case 0, 1, 2 -> events.restart(fault);
                    case 3, 4 -> {
                        broker.kill();
                        Thread.sleep(random.nextInt(PAUSE_MILLIS));
                        broker.start();
                    }
                    default -> proxy.cut();
                }
            }
            events.stopPublishing();
            await().pollInterval(Duration.ofSeconds(1))
                    .atMost(Duration.ofMinutes(3))
                    .untilAsserted(() -> assertThat(events.result().missing()).isZero());
            Result result = events.result();
            LOG.info("{} faults in {} s, seed {}: {}", faults, SECONDS, SEED, result);
            assertThat(result.confirmed()).isPositive();
            assertThat(result.disordered()).as("seed %d", SEED).isZero();
        }
    }
}
