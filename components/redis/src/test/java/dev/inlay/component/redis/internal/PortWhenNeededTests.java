package dev.inlay.component.redis.internal;

import static dev.inlay.component.redis.internal.TestRuntimes.LIMIT;
import static dev.inlay.component.redis.internal.TestRuntimes.manifest;
import static dev.inlay.component.redis.internal.TestRuntimes.ok;
import static dev.inlay.component.redis.internal.TestRuntimes.options;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.cluster.ClusterSettings;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Members of a cluster that open their port, and get their keys, only when they need them. */
@Tag("slow")
@SuppressWarnings("NullAway.Init")
class PortWhenNeededTests {

    private static final int BURST = 50;

    private final TestRuntimes runtimes = new TestRuntimes();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private TestRedis redis;

    @BeforeEach
    void startRedis() throws IOException {
        redis = TestRedis.startWithStores();
    }

    @AfterEach
    void stop() throws IOException {
        runtimes.close();
        redis.close();
    }

    private RuntimeBuilder member(String appId, int port) {
        Map<String, String> metadata = Map.of("redisHost", redis.address());
        return new RuntimeBuilder(options(appId).withInternalGrpcPort(port))
                .factories(List.of(new RedisClusterStoreFactory()))
                .defaultActorStore("statestore")
                .component(manifest("statestore", "state.redis", metadata))
                .cluster(new ClusterSettings(
                        manifest("cluster", "cluster.redis", metadata), ClusterSettings.DEFAULT_LEASE, null));
    }

    private ManagedRuntime start(RuntimeBuilder member, String actorType) {
        return runtimes.start(member, actorType, request -> {
            calls.add(request.method());
            return Mono.just(ok("{}"));
        });
    }

    private ManagedRuntime startWithoutPort(String appId, String actorType) {
        return start(member(appId, 0).openPortWhenNeeded(), actorType);
    }

    /** On threads that must not block. */
    private static void assertBurstSucceeds(Supplier<Mono<InvokeResponse>> call) {
        List<Integer> statuses = Flux.range(0, BURST)
                .flatMap(number -> Mono.defer(call).subscribeOn(Schedulers.parallel()), BURST)
                .flatMap(response -> response.body().toBytes(16).thenReturn(response.status()))
                .collectList()
                .block(LIMIT);
        assertThat(statuses).hasSize(BURST).containsOnly(200);
    }

    private static List<ClusterStatus.Member> members(ManagedRuntime instance) {
        return Objects.requireNonNull(instance.clusterStatus()).members();
    }

    private List<String> documents() {
        return redis.commands().keys("*documents").stream()
                .flatMap(key -> redis.commands().hkeys(key).stream())
                .toList();
    }

    @Test
    void instancesOfOneApplicationRunJobsWithoutPortsAndKeys() {
        ManagedRuntime first = startWithoutPort("shop", "");
        ManagedRuntime second = startWithoutPort("shop", "");
        first.client(JobClient.class)
                .schedule("report", JobOptions.after(Duration.ofMillis(1)), null)
                .block(LIMIT);

        await().atMost(LIMIT)
                .until(() -> calls.contains("job/report") && members(first).size() == 2);

        assertThat(List.of(first, second)).allMatch(ManagedRuntime::isReady);
        assertThat(members(second))
                .hasSize(2)
                .allMatch(
                        member -> member.address() == null && !member.instance().isEmpty());
        assertThat(documents()).doesNotContain("keys");
    }

    @Test
    void theFirstCallsOfAnApplicationThatHasJustJoinedSucceed() {
        ManagedRuntime shop = startWithoutPort("shop", "");
        ManagedRuntime command = runtimes.build(member("command", 0).openPortWhenNeeded());
        command.start().then(command.serve(null)).block(LIMIT);

        assertBurstSucceeds(() -> command.invoke().exchange(new InvokeRequest("shop", "POST", "orders")));

        assertThat(calls).hasSize(BURST).containsOnly("orders");
        assertThat(shop.internalAddress()).isNotNull();
        assertThat(command.internalAddress()).as("It accepts no calls").isNull();
        assertThat(documents()).contains("keys");
    }

    @Test
    void anInstanceThatJoinsAnotherApplicationHasItsPortWhenItIsReady() {
        ManagedRuntime billing = start(member("billing", 0), "");

        assertThat(startWithoutPort("shop", "").internalAddress()).isNotNull();

        assertBurstSucceeds(() -> billing.invoke().exchange(new InvokeRequest("shop", "POST", "orders")));
    }

    @Test
    void actorsOpenThePortOfTheirHostButNotThatOfTheirCaller() {
        ManagedRuntime caller = startWithoutPort("shop", "");
        ManagedRuntime host = startWithoutPort("shop", "Cart");

        assertBurstSucceeds(() -> caller.client(RawActorClient.class)
                .invoke(new ActorKey("Cart", "42"), new InvokeRequest("shop", "PUT", "add")));

        assertThat(host.internalAddress()).isNotNull();
        assertThat(caller.internalAddress()).isNull();
    }

    @Test
    void aShutdownWhileThePortOpensLeavesNoPortAndNoMember() {
        ManagedRuntime billing = start(member("billing", 0), "");
        for (int round = 0; round < 20; round++) {
            int port = FreePorts.find();
            ManagedRuntime shop = runtimes.build(member("shop", port).openPortWhenNeeded());
            shop.start().block(LIMIT);
            Mono<Void> served =
                    shop.serve(request -> Mono.just(ok("{}"))).onErrorComplete().cache();
            served.subscribe();

            // The shutdown meets another step of the opening in each round.
            Mono.delay(Duration.ofMillis(round * 2L))
                    .then(Mono.defer(shop::stop))
                    .then(served)
                    .block(LIMIT);

            assertThat(shop.internalAddress()).isNull();
            assertThatThrownBy(() -> new Socket("127.0.0.1", port).close()).isInstanceOf(ConnectException.class);
        }
        await().atMost(LIMIT).until(() -> members(billing).size() == 1);
    }

    @Test
    void aCallerWithoutAPortThatFindsNoInstanceNamesTheAppId() {
        ManagedRuntime billing = startWithoutPort("billing", "");

        assertThatThrownBy(() ->
                        billing.invoke().get("shop", "orders", String.class).block(LIMIT))
                .hasMessageContainingAll("no instance of shop found", "with app id 'shop'");
    }
}
