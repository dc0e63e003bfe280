package dev.inlay.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Customers order while the pods that host their actors are killed, replaced and scaled. Each order is counted exactly once if it was
 * accepted, and at most once if it was not.
 */
class ActorFailoverTests {

    private static final String NAMESPACE = "actors";
    private static final String APP = "order-service";
    private static final int APP_PORT = 3000;
    private static final int CUSTOMERS = 8;
    private static final int REPLICAS = 3;
    private static final int KINDS_OF_FAULTS = 3;
    private static final Duration DURATION = Duration.ofSeconds(Long.getLong("inlay.failover.seconds", 60));

    private static Cluster cluster;

    private final AtomicLong orders = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private volatile boolean isOver;

    @BeforeAll
    static void startApplications() {
        cluster = ControlPlane.connectToEmptyCluster();
        assertThat(ControlPlane.install()).satisfies(ControlPlane::hasSucceeded);
        TestApplications.createNamespaceWithStore(cluster, NAMESPACE);
        TestApplications.applyOrderServices(cluster, NAMESPACE);
        cluster.scale(NAMESPACE, "client-service", 0);
        cluster.scale(NAMESPACE, APP, REPLICAS);
        cluster.awaitReady(NAMESPACE, "app", APP, REPLICAS, "1/1");
    }

    @AfterAll
    static void cleanUp() {
        if (cluster != null) {
            ControlPlane.uninstall(cluster, NAMESPACE);
            cluster.close();
        }
    }

    @Test
    @DisplayName("N no order is lost or counted twice while pods with actors are killed, replaced and scaled")
    void everyOrderCountsOnce() throws Exception {
        long end = System.nanoTime() + DURATION.toNanos();
        ExecutorService customers = Executors.newFixedThreadPool(CUSTOMERS);
        try {
            List<Future<Void>> results = new ArrayList<>();
            for (int i = 0; i < CUSTOMERS; i++) {
                results.add(customers.submit(customer("customer" + i, new Random(i))));
            }
            disturb(new Random(Long.getLong("inlay.failover.seed", Long.getLong("inlay.seed", 1))), end);
            isOver = true;
            for (Future<Void> result : results) {
                result.get(2, TimeUnit.MINUTES);
            }
        } finally {
            customers.shutdownNow();
        }
        assertThat(orders.get()).as("orders, of which %s failed", failures).isGreaterThan(10 * CUSTOMERS);
        System.out.println(orders + " orders, " + failures + " failed requests");
    }

    /** Orders for 1, again and again. After a failure, an order for nothing tells whether the last one was counted. */
    private Callable<Void> customer(String name, Random random) {
        return () -> {
            int total = 0;
            boolean isKnown = true;
            while ((!isOver || !isKnown) && !Thread.currentThread().isInterrupted()) {
                Integer response = order(name, isKnown ? 1 : 0, random);
                if (response == null) {
                    failures.incrementAndGet();
                    isKnown = false;
                } else if (isKnown) {
                    assertThat(response).as("total of " + name).isEqualTo(++total);
                    orders.incrementAndGet();
                } else {
                    assertThat(response)
                            .as("total of " + name + " after a failure")
                            .isBetween(total, total + 1);
                    total = response;
                    isKnown = true;
                }
            }
            return null;
        };
    }

    /** Sends an order to any pod. Returns the new total, or null after a failure. */
    private static @Nullable Integer order(String customer, int price, Random random) {
        try {
            List<Pod> pods = cluster.pods(NAMESPACE, "app", APP);
            Pod pod = pods.get(random.nextInt(pods.size()));
            HttpResponse<String> response =
                    Http.post(cluster, pod, APP_PORT, "/customers/" + customer + "/orders?price=" + price, "");
            return response.statusCode() == 200 ? Integer.valueOf(response.body()) : null;
        } catch (RuntimeException e) {
            return null;
        }
    }

    /** Causes each kind of fault once, however slowly pods start, and then random ones until the end. */
    private static void disturb(Random random, long end) {
        for (int round = 0; round < KINDS_OF_FAULTS || System.nanoTime() < end; round++) {
            List<Pod> pods = cluster.pods(NAMESPACE, "app", APP);
            Pod pod = pods.get(random.nextInt(pods.size()));
            int replicas = REPLICAS;
            switch (round < KINDS_OF_FAULTS ? round : random.nextInt(KINDS_OF_FAULTS)) {
                case 0 -> cluster.client().resource(pod).withGracePeriod(0).delete();
                case 1 -> cluster.client().resource(pod).delete();
                default -> {
                    replicas = random.nextBoolean() ? REPLICAS - 1 : REPLICAS + 1;
                    cluster.scale(NAMESPACE, APP, replicas);
                }
            }
            cluster.awaitReady(NAMESPACE, "app", APP, replicas, "1/1");
            cluster.scale(NAMESPACE, APP, REPLICAS);
            cluster.awaitReady(NAMESPACE, "app", APP, REPLICAS, "1/1");
        }
    }
}
