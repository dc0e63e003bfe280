package dev.inlay.controlplane.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.protocol.inlay.placement.v1.HeldActors;
import dev.inlay.protocol.inlay.placement.v1.HostStatus;
import dev.inlay.protocol.inlay.placement.v1.PlacementMessage;
import dev.inlay.protocol.inlay.placement.v1.VersionedPlacementGrpc;
import dev.inlay.protocol.placement.v1.Host;
import dev.inlay.protocol.placement.v1.HostOperation;
import dev.inlay.protocol.placement.v1.PlacementGrpc;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import dev.inlay.time.TimeSource;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Both protocols by gRPC, without TLS. */
@SuppressWarnings("NullAway.Init")
class PlacementServerTests {

    private static final PlacementTimes TIMES =
            new PlacementTimes(Duration.ofSeconds(1), Duration.ZERO, Duration.ofSeconds(3));

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final LoopResources loops = LoopResources.create("test", 1, 1, true);
    private final ProgramMetrics metrics = new ProgramMetrics();
    private ConnectedHosts hosts;
    private PlacementServer server;
    private ManagedChannel channel;

    @BeforeEach
    void start() {
        start("replica-0");
    }

    private void start(String leader) {
        hosts = new ConnectedHosts("replica-0", 100, TIMES, new PlacementMetrics(metrics), time);
        server = new PlacementServer(
                new PlacementOptions(
                        "replica-0",
                        leader,
                        new InetSocketAddress("127.0.0.1", 0),
                        false,
                        false,
                        100,
                        Duration.ofSeconds(2),
                        TIMES),
                hosts,
                null,
                null,
                new ProcessReadiness(time),
                loops,
                time);
        server.start();
        channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.stop();
        loops.dispose();
        clock.dispose();
    }

    private HostConnection<Host, PlacementOrder> connect(String name, String... actorTypes) {
        return new HostConnection<Host, PlacementOrder>(PlacementGrpc.newStub(channel)::reportDaprStatus)
                .send(Host.newBuilder()
                        .setName(name)
                        .setId("app")
                        .setNamespace("lab")
                        .setApiLevel(20)
                        .addAllEntities(List.of(actorTypes))
                        .setOperation(HostOperation.REPORT)
                        .build());
    }

    private static Host answer(HostOperation operation, long version) {
        return Host.newBuilder()
                .setId("app")
                .setNamespace("lab")
                .setOperation(operation)
                .setVersion(version)
                .build();
    }

    private HostConnection<HostStatus, PlacementMessage> connectVersioned(HostStatus status) {
        return new HostConnection<HostStatus, PlacementMessage>(VersionedPlacementGrpc.newStub(channel)::join)
                .send(status);
    }

    private static HostStatus.Builder status(String name, long acknowledged, long renewal) {
        return HostStatus.newBuilder()
                .setName(name)
                .setAppId("app")
                .setNamespace("lab")
                .addActorTypes("cart")
                .setAcknowledgedVersion(acknowledged)
                .setRenewal(renewal);
    }

    private String state() {
        return String.valueOf(PlacementState.read(hosts)
                .onErrorResume(error -> Mono.just(String.valueOf(error.getMessage())))
                .block(Duration.ofSeconds(20)));
    }

    @Test
    void daprdGetsTheTableInARoundOfOrders() {
        HostConnection<Host, PlacementOrder> host = connect("10.0.0.1:50002", "cart");

        assertThat(host.next())
                .isEqualTo(PlacementOrder.newBuilder()
                        .setOperation("lock")
                        .setVersion(1)
                        .build());
        PlacementOrder update = host.send(answer(HostOperation.LOCK, 1)).next();
        assertThat(update.getOperation()).isEqualTo("update");
        assertThat(update.getTables().getReplicationFactor()).isEqualTo(100);
        assertThat(update.getTables().getVersion()).isEqualTo("1");
        assertThat(update.getTables().getEntriesOrThrow("cart").getLoadMapOrThrow("10.0.0.1:50002"))
                .satisfies(entry -> assertThat(entry.getId()).isEqualTo("app"));
        assertThat(host.send(answer(HostOperation.UPDATE, 1)).next().getOperation())
                .isEqualTo("unlock");
    }

    @Test
    void aDaprdThatDoesNotAnswerGetsDaprsError() {
        HostConnection<Host, PlacementOrder> host = connect("10.0.0.1:50002", "cart");
        host.next();

        clock.advanceTimeBy(Duration.ofSeconds(1));

        assertThat(host.end().getCode()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
        assertThat(host.end().getDescription()).isEqualTo("dissemination timeout after 1s for version 1");
    }

    @Test
    void aVersionedHostGetsItsLeaseAndItsActors() {
        HostConnection<HostStatus, PlacementMessage> first =
                connectVersioned(status("10.0.0.1:50002", 0, 7).build());
        assertThat(first.next().getLease())
                .satisfies(lease -> assertThat(lease.getRenewal()).isEqualTo(7))
                .satisfies(lease -> assertThat(lease.getDurationMillis()).isEqualTo(3000));
        assertThat(first.next().getAssignment().getVersion()).isEqualTo(1);
        first.send(status("10.0.0.1:50002", 1, 8).build());
        assertThat(first.next().getLease().getRenewal()).isEqualTo(8);

        HostConnection<HostStatus, PlacementMessage> second =
                connectVersioned(status("10.0.0.2:50002", 0, 1).build());
        second.next();

        assertThat(second.next().getAssignment().getHeldActorsList())
                .containsExactly(HeldActors.newBuilder()
                        .setActorType("cart")
                        .addHosts("10.0.0.1:50002")
                        .addHolders("10.0.0.1:50002")
                        .build());
        assertThat(first.next().getAssignment().getHostsCount()).isEqualTo(2);
        first.send(status("10.0.0.1:50002", 2, 9).build());
        assertThat(second.next().getAssignment().getHeldActorsList()).isEmpty();
    }

    @Test
    void aHostWithoutAnAppIdIsRejected() {
        HostConnection<HostStatus, PlacementMessage> host =
                connectVersioned(status("10.0.0.1:50002", 0, 1).setAppId("").build());

        assertThat(host.end().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(host.end().getDescription()).isEqualTo("host ID and namespace must be provided");
        assertThat(state()).isEqualTo("{}");
    }

    @Test
    void theStateShowsTheHostsOfEachNamespaceAsLongAsTheyAreConnected() {
        HostConnection<Host, PlacementOrder> host = connect("10.0.0.1:50002", "order", "cart");
        host.next();

        assertThat(state())
                .isEqualTo(
                        "{\"tables\":{\"lab\":{\"hosts\":[{\"name\":\"10.0.0.1:50002\",\"entities\":[\"cart\",\"order\"],"
                                + "\"id\":\"app\",\"api_level\":20,\"namespace\":\"lab\",\"operation\":1}],\"version\":1}}}");
        assertThat(metrics.scrape())
                .contains(
                        "dapr_placement_runtimes_total{host_namespace=\"lab\"} 1",
                        "dapr_placement_actor_runtimes_total{host_namespace=\"lab\"} 1",
                        "dapr_placement_leader_status 1");
        host.close();

        assertThat(host.end().isOk()).isTrue();
        await().untilAsserted(() -> assertThat(state()).isEqualTo("{}"));
        assertThat(metrics.scrape()).contains("dapr_placement_runtimes_total{host_namespace=\"lab\"} 0");
    }

    @Test
    void aReplicaThatIsNotTheLeaderRejectsHosts() {
        channel.shutdownNow();
        server.stop();
        start("replica-1");

        String reason = "node id=replica-0 is not a leader. Only the leader can serve requests";
        Status end = connect("10.0.0.1:50002", "cart").end();
        assertThat(end.getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThat(end.getDescription()).isEqualTo(reason);
        assertThat(state()).isEqualTo(reason);
        assertThat(metrics.scrape()).contains("dapr_placement_leader_status 0");
    }

    @Test
    void hostsHaveToFindTheNextLeaderWhenThisOneIsReplaced() {
        HostConnection<Host, PlacementOrder> host = connect("10.0.0.1:50002", "cart");
        host.next();

        hosts.stopLeading();

        assertThat(host.end().getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
    }

    @Test
    void theStreamsEndWhenTheProcessEnds() {
        HostConnection<Host, PlacementOrder> host = connect("10.0.0.1:50002", "cart");
        host.next();

        server.stop();

        assertThat(host.end().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }
}
