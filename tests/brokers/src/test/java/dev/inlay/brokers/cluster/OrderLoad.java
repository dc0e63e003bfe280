package dev.inlay.brokers.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A load balancer that sends orders at a fixed rate and never retries. The price of a customer's n-th order is 4 to the power of n, so the
 * digits of the total tell how often each order was counted.
 */
final class OrderLoad implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final int ORDERS_PER_CUSTOMER = 15;
    private static final int CUSTOMERS_AT_A_TIME = 12;
    private static final int MAX_IN_PROGRESS = 500;

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final List<OrderService> instances = new CopyOnWriteArrayList<>();
    private final Map<Object, OrderService> inProgress = new ConcurrentHashMap<>();
    private final Map<String, Integer> sent = new ConcurrentHashMap<>();
    private final Map<String, Integer> acknowledged = new ConcurrentHashMap<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger successes = new AtomicInteger();
    private int orders;
    private int requests;

    void start(int perSecond) {
        var unused = clock.scheduleAtFixedRate(this::sendNext, 0, 1_000_000 / perSecond, TimeUnit.MICROSECONDS);
    }

    void add(OrderService instance) {
        instances.add(instance);
    }

    /** Sends it no more requests; those in progress continue. */
    synchronized void remove(OrderService instance) {
        instances.remove(instance);
    }

    /** Waits for the requests that the load has sent to an instance itself. */
    void drain(OrderService instance) {
        remove(instance);
        await().atMost(PATIENCE).until(() -> !inProgress.containsValue(instance));
    }

    private synchronized void sendNext() {
        if (inProgress.size() >= MAX_IN_PROGRESS) {
            return;
        }
        OrderService instance = instances.get(requests++ % instances.size());
        if (requests % 7 == 0) {
            track(instance, post(instance, "/neworder", "{\"data\":{\"orderId\":" + requests + "}}"), () -> {});
            return;
        }
        int round = orders / CUSTOMERS_AT_A_TIME;
        String customer = "c" + round / ORDERS_PER_CUSTOMER + "-" + orders++ % CUSTOMERS_AT_A_TIME;
        int price = 1 << (2 * (round % ORDERS_PER_CUSTOMER));
        sent.merge(customer, price, Integer::sum);
        track(instance, order(instance, customer, price), () -> acknowledged.merge(customer, price, Integer::sum));
    }

    private void track(OrderService instance, CompletableFuture<String> request, Runnable onSuccess) {
        Object call = new Object();
        inProgress.put(call, instance);
        var unused = request.whenComplete((body, error) -> {
            if (error == null) {
                onSuccess.run();
                successes.incrementAndGet();
            } else {
                failures.add(instance.port + ": " + error);
            }
            inProgress.remove(call);
        });
    }

    private CompletableFuture<String> order(OrderService instance, String customer, int price) {
        return post(instance, "/customers/" + customer + "/orders?price=" + price, "");
    }

    private CompletableFuture<String> post(OrderService instance, String path, String json) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + instance.port + path))
                .header("content-type", "application/json")
                .timeout(Duration.ofSeconds(40))
                .POST(BodyPublishers.ofString(json))
                .build();
        return client.sendAsync(request, BodyHandlers.ofString()).thenCompose(OrderLoad::bodyOf);
    }

    private static CompletableFuture<String> bodyOf(HttpResponse<String> response) {
        return response.statusCode() == 200
                ? CompletableFuture.completedFuture(response.body())
                : CompletableFuture.failedFuture(new IOException(response.uri() + " " + response.body()));
    }

    /** Waits until the requests in progress have ended and further ones have succeeded. Returns the failures since the last call. */
    List<String> settle() {
        Set<Object> earlier = Set.copyOf(inProgress.keySet());
        int goal = successes.get() + 20;
        await().atMost(PATIENCE)
                .until(() -> earlier.stream().noneMatch(inProgress::containsKey)
                        && (clock.isShutdown() || successes.get() >= goal));
        return Stream.generate(failures::poll).takeWhile(Objects::nonNull).toList();
    }

    /** Changes actors that are spread over all instances through these, until all respond. */
    void awaitActors(List<OrderService> callers) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptions()
                .until(() -> CompletableFuture.allOf(IntStream.range(0, 24)
                                        .mapToObj(i -> order(callers.get(i % callers.size()), "probe-" + i, 1))
                                        .toArray(CompletableFuture[]::new))
                                .get(5, TimeUnit.SECONDS)
                        == null);
    }

    int successes() {
        return successes.get();
    }

    /** Those with an acknowledged order. */
    Set<String> customers() {
        return acknowledged.keySet();
    }

    void assertEachAcknowledgedOrderCountsOnce() {
        sent.forEach((customer, all) -> {
            int total = Integer.parseInt(order(instances.get(0), customer, 0).join());
            int confirmed = acknowledged.getOrDefault(customer, 0);
            String digits = "%s: stored %s, acknowledged %s"
                    .formatted(customer, Integer.toString(total, 4), Integer.toString(confirmed, 4));
            assertThat(total & confirmed).as("lost, for " + digits).isEqualTo(confirmed);
            assertThat(total & ~all).as("counted twice, for " + digits).isZero();
        });
    }

    @Override
    public synchronized void close() {
        clock.shutdownNow();
    }
}
