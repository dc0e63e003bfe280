package dev.inlay.controlplane.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.AppIdentity;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.internal.network.peer.ServiceConnector;
import dev.inlay.internal.network.placement.GrpcPlacementTransport;
import dev.inlay.internal.network.placement.PlacementClient;
import dev.inlay.internal.placement.Placement;
import dev.inlay.peer.PeerAddress;
import dev.inlay.protocol.placement.v1.Host;
import dev.inlay.protocol.placement.v1.HostOperation;
import dev.inlay.protocol.placement.v1.PlacementGrpc;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import dev.inlay.testkit.internal.ConsoleOutput;
import dev.inlay.time.TimeSource;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.resources.LoopResources;

/** The client of Inlay's runtime, beside hosts that speak Dapr's protocol. */
@SuppressWarnings("NullAway.Init")
class PlacementOfRuntimesTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String FIRST = "10.0.0.1:50002";
    private static final String SECOND = "10.0.0.2:50002";
    private static final String DAPRD = "10.0.0.3:50002";
    private static final List<String> CARTS =
            IntStream.range(0, 300).mapToObj(Integer::toString).toList();

    private final TimeSource time = TimeSource.system();
    private final LoopResources loops = LoopResources.create("test", 2, true);
    private final List<PlacementClient> clients = new ArrayList<>();
    private final List<String> moves = new CopyOnWriteArrayList<>();
    private PlacementServer server;

    @BeforeEach
    void start() {
        PlacementTimes times = new PlacementTimes(LIMIT, Duration.ZERO, Duration.ofSeconds(3));
        ConnectedHosts hosts = new ConnectedHosts("only", 100, times, new PlacementMetrics(new ProgramMetrics()), time);
        InetSocketAddress anyPort = new InetSocketAddress("127.0.0.1", 0);
        PlacementOptions options =
                new PlacementOptions("only", "only", anyPort, false, false, 100, Duration.ofSeconds(2), times);
        server = new PlacementServer(options, hosts, null, null, new ProcessReadiness(time), loops, time);
        server.start();
    }

    @AfterEach
    void stop() {
        clients.forEach(client -> client.close().block(LIMIT));
        server.stop();
        loops.disposeLater(Duration.ZERO, LIMIT).block(LIMIT);
    }

    private PlacementClient join(String self) {
        return join(self, (types, isConnected) -> {
            moves.add(self + " " + types + (isConnected ? "" : " disconnected"));
            return Mono.empty();
        });
    }

    private PlacementClient join(String self, Placement.MoveListener listener) {
        PlacementClient client = new PlacementClient(
                new AppIdentity("shop", "lab"),
                List.of("127.0.0.1:" + server.port()),
                new GrpcPlacementTransport(new ServiceConnector(loops, PeerCredentials.plaintext())),
                LIMIT,
                time);
        clients.add(client);
        client.onMove(listener);
        client.host(Set.of("Cart")).block(LIMIT);
        client.start(PeerAddress.parse(self));
        return client;
    }

    /** Joins as daprd does, and acknowledges the orders of one round. */
    private static void joinAsDaprd(ManagedChannel channel, String appId) {
        HostConnection<Host, PlacementOrder> daprd =
                new HostConnection<>(PlacementGrpc.newStub(channel)::reportDaprStatus);
        Host status = Host.newBuilder()
                .setName(DAPRD)
                .setId(appId)
                .setNamespace("lab")
                .setApiLevel(20)
                .addEntities("Cart")
                .build();
        daprd.send(status);
        for (HostOperation step : List.of(HostOperation.LOCK, HostOperation.UPDATE, HostOperation.UNLOCK)) {
            PlacementOrder order = daprd.next();
            daprd.send(status.toBuilder()
                    .setOperation(step)
                    .setVersion(order.getVersion())
                    .build());
        }
    }

    private static List<String> hosts(PlacementClient client) {
        return CARTS.stream()
                .map(cart -> client.find("Cart", cart))
                .map(location ->
                        location == null ? "unknown" : location.address().toString())
                .toList();
    }

    /** Waits until the clients agree where each cart is, and all these hosts have some. */
    private static void awaitSpread(List<PlacementClient> clients, String... hosts) {
        await().atMost(LIMIT).untilAsserted(() -> {
            List<String> expected = hosts(clients.get(0));
            assertThat(Set.copyOf(expected)).containsExactlyInAnyOrder(hosts);
            assertThat(clients).allSatisfy(client -> assertThat(hosts(client)).isEqualTo(expected));
        });
    }

    @Test
    void allAgreeOnTheHostOfEachActor() {
        PlacementClient first = join(FIRST);
        PlacementClient second = join(SECOND);

        awaitSpread(List.of(first, second), FIRST, SECOND);
        assertThat(CARTS).allMatch(cart -> first.belongsHere("Cart", cart) != second.belongsHere("Cart", cart));
    }

    @Test
    void actorsMoveToTheOthersWhenAHostLeaves() {
        PlacementClient first = join(FIRST);
        PlacementClient second = join(SECOND);
        awaitSpread(List.of(first, second), FIRST, SECOND);

        second.close().block(LIMIT);

        awaitSpread(List.of(first), FIRST);
        assertThat(moves).contains(SECOND + " [Cart] disconnected").doesNotContain(FIRST + " [Cart] disconnected");
    }

    @Test
    void aHostThatLeavesHoldsOnlyTheActorsThatItIsStillDraining() {
        AtomicReference<String> busy = new AtomicReference<>("");
        Sinks.Empty<Void> drained = Sinks.empty();
        PlacementClient first = join(FIRST);
        PlacementClient second = join(SECOND, new Placement.MoveListener() {
            @Override
            public Mono<Void> moved(Set<String> types, boolean isConnected) {
                return busy.get().isEmpty() || !isConnected ? Mono.empty() : drained.asMono();
            }

            @Override
            public Set<Map.Entry<String, String>> draining(int limit) {
                return Set.of(Map.entry("Cart", busy.get()));
            }
        });
        awaitSpread(List.of(first, second), FIRST, SECOND);
        busy.set(CARTS.get(hosts(first).indexOf(SECOND)));

        second.host(Set.of()).subscribe();

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(CARTS)
                        .filteredOn(cart -> first.find("Cart", cart) == null)
                        .containsExactly(busy.get()));
        drained.tryEmitEmpty();
        awaitSpread(List.of(first), FIRST);
    }

    @Test
    void actorsAreSpreadOverRuntimesAndDaprds() {
        PlacementClient first = join(FIRST);
        PlacementClient second = join(SECOND);
        awaitSpread(List.of(first, second), FIRST, SECOND);
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .build();
        try {
            joinAsDaprd(channel, "shop");

            awaitSpread(List.of(first, second), FIRST, SECOND, DAPRD);
        } finally {
            channel.shutdownNow();
        }
        awaitSpread(List.of(first, second), FIRST, SECOND);
    }

    @Test
    void theServiceAndTheRuntimeReportATypeThatADaprdOfAnotherApplicationHostsToo() {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .build();
        try {
            ConsoleOutput.watch(log -> {
                awaitSpread(List.of(join(FIRST)), FIRST);
                joinAsDaprd(channel, "wholesale");

                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(log.get().lines())
                                .filteredOn(line -> line.contains(
                                        "the actor type 'Cart' is hosted by several applications: shop, wholesale"))
                                .hasSize(2)
                                .allMatch(line -> line.contains("level=error")));
            });
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void noActorHasALocationWhilePlacementIsAway() {
        PlacementClient first = join(FIRST);
        first.onRestart(() -> moves.add("restart"));
        awaitSpread(List.of(first), FIRST);

        server.stop();

        await().atMost(LIMIT).until(() -> first.find("Cart", "1") == null);
        await().atMost(LIMIT).untilAsserted(() -> assertThat(moves).endsWith("restart"));
        assertThat(moves).doesNotContain(FIRST + " [Cart] disconnected");
    }
}
