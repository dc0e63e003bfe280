package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Five hosts of actors, of which one after the other is killed or stands still for a while. {@code -Dinlay.failover.seconds=180}
 * makes the test longer, {@code -Dinlay.failover.seed} repeats the choice of the hosts.
 */
@SuppressWarnings("NullAway.Init")
class ActorFailoverTests {

    private static final int HOSTS = 5;
    private static final int CLIENTS = 8;
    private static final int COUNTERS = 5;
    private static final Duration DURATION = Duration.ofSeconds(Long.getLong("inlay.failover.seconds", 45));
    private static final long SEED = Long.getLong("inlay.failover.seed", Long.getLong("inlay.seed", 1));

    @TempDir
    private Path home;

    private final int placementPort = OrderServiceClient.freePort();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(2))
            .build();
    private final List<CounterHost> hosts = new CopyOnWriteArrayList<>();
    private RedisProcess redis;
    private Program placement;
    private Path resources;

    @BeforeEach
    void start() throws IOException {
        redis = new RedisProcess(Files.createDirectories(home.resolve("redis")));
        redis.start();
        resources = Files.createDirectories(home.resolve("resources"));
        Files.writeString(resources.resolve("statestore.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata:
                  name: statestore
                spec:
                  type: state.redis
                  version: v1
                  metadata:
                  - name: redisHost
                    value: %s
                  - name: actorStateStore
                    value: "true"
                """.formatted(redis.address()));
        placement = Program.command(List.of(
                        BuildArtifacts.placement().toString(),
                        "--listen-address=127.0.0.1",
                        "--port=" + placementPort,
                        "--healthz-port=" + OrderServiceClient.freePort(),
                        "--enable-metrics=false"))
                .start(home);
        placement.awaitLine("has acquired leadership");
        for (int i = 0; i < HOSTS; i++) {
            hosts.add(newHost());
        }
        hosts.forEach(CounterHost::awaitReady);
    }

    private CounterHost newHost() {
        return new CounterHost(home, resources, placementPort, client, threads);
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        hosts.forEach(CounterHost::close);
        placement.close();
        redis.close();
    }

    @Test
    void noAcknowledgedChangeIsLostOrMadeTwice() throws Exception {
        AtomicLong changes = new AtomicLong();
        AtomicLong failures = new AtomicLong();
        long end = System.nanoTime() + DURATION.toNanos();
        List<Future<List<Long>>> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            Random random = new Random(SEED + i);
            String name = "client" + i;
            clients.add(threads.submit(() -> change(name, random, end, changes, failures)));
        }

        disturb(new Random(SEED), end);

        for (int i = 0; i < CLIENTS; i++) {
            List<Long> acknowledged = clients.get(i).get();
            for (int counter = 0; counter < COUNTERS; counter++) {
                long last = acknowledged.get(counter);
                assertThat(hosts.get(0).change("client" + i + "-" + counter, last))
                        .as("changes of counter %s of client %s, and the last change; seed %s", counter, i, SEED)
                        .isEqualTo(last + "," + last);
            }
        }
        assertThat(changes.get()).as("changes, of which %s failed", failures).isGreaterThan(CLIENTS * COUNTERS);
        System.out.println(changes + " changes, " + failures + " failed attempts in " + DURATION.toSeconds() + " s");
    }

    /** Changes counters that nobody else changes, and repeats each change until it is acknowledged. */
    private List<Long> change(String name, Random random, long end, AtomicLong changes, AtomicLong failures) {
        Long[] numbers = new Long[COUNTERS];
        Arrays.fill(numbers, 0L);
        while (System.nanoTime() < end) {
            int counter = random.nextInt(COUNTERS);
            numbers[counter]++;
            while (!isAcknowledged(name + "-" + counter, numbers[counter], random)) {
                failures.incrementAndGet();
            }
            changes.incrementAndGet();
        }
        return List.of(numbers);
    }

    private boolean isAcknowledged(String counter, long number, Random random) {
        try {
            hosts.get(random.nextInt(HOSTS)).change(counter, number);
            return true;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Kills hosts and starts others in their place, and stops them for up to ten seconds, in turn. */
    private void disturb(Random random, long end) throws InterruptedException {
        for (int turn = 0; turn < 2 || System.nanoTime() < end; turn++) {
            int index = random.nextInt(HOSTS);
            CounterHost host = hosts.get(index);
            if (turn % 2 == 0) {
                host.close();
                CounterHost next = newHost();
                hosts.set(index, next);
                next.awaitReady();
            } else {
                host.send("STOP");
                Thread.sleep(random.nextInt(10_000));
                host.send("CONT");
            }
        }
    }
}
