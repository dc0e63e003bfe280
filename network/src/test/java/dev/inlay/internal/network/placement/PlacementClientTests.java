package dev.inlay.internal.network.placement;

import static dev.inlay.internal.network.placement.ScriptedPlacementService.order;
import static dev.inlay.internal.network.placement.ScriptedPlacementService.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.internal.network.peer.ServiceConnector;
import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.peer.PeerAddress;
import dev.inlay.protocol.placement.v1.Host;
import dev.inlay.protocol.placement.v1.HostOperation;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import dev.inlay.time.TimeSource;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.resources.LoopResources;

class PlacementClientTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String SELF = "127.0.0.1:50002";
    private static final String OTHER = "10.0.0.9:50002";

    private final LoopResources loops = LoopResources.create("placement-test", 1, true);
    private final List<String> moves = new CopyOnWriteArrayList<>();
    private ScriptedPlacementService service;
    private PlacementClient placement;
    private volatile Mono<Void> deactivation = Mono.empty();

    @BeforeEach
    void connect() throws Exception {
        service = new ScriptedPlacementService();
        placement = new PlacementClient(
                new AppIdentity("app", "shop"),
                List.of(service.address()),
                new GrpcPlacementTransport(new ServiceConnector(loops, PeerCredentials.plaintext())),
                LIMIT,
                TimeSource.system());
        placement.onMove((types, isConnected) -> {
            moves.add(types + (isConnected ? "" : " disconnected"));
            return deactivation;
        });
        placement.host(Set.of("Cart")).block(LIMIT);
        placement.start(PeerAddress.parse(SELF));
    }

    @AfterEach
    void close() {
        placement.close().block(LIMIT);
        service.close();
        loops.disposeLater(Duration.ZERO, LIMIT).block(LIMIT);
    }

    /** Sends the orders of a whole change and awaits their acknowledgements. */
    private void change(StreamObserver<PlacementOrder> stream, long version, Map<String, List<String>> hosts)
            throws InterruptedException {
        stream.onNext(order("lock", version));
        assertAcknowledged(HostOperation.LOCK, version);
        stream.onNext(update(version, hosts));
        assertAcknowledged(HostOperation.UPDATE, version);
        stream.onNext(order("unlock", version));
        assertAcknowledged(HostOperation.UNLOCK, version);
    }

    private void assertAcknowledged(HostOperation operation, long version) throws InterruptedException {
        Host message = service.message();
        assertThat(message.getOperation()).isEqualTo(operation);
        assertThat(message.getVersion()).isEqualTo(version);
        assertThat(message.hasVersion()).isTrue();
        assertThat(message.getName()).isEmpty();
        assertThat(message.getEntitiesList()).isEmpty();
    }

    @Test
    void theInstanceReportsItsActorTypesAndTheirChanges() throws Exception {
        service.stream();
        Host report = service.message();
        assertThat(report.getName()).isEqualTo(SELF);
        assertThat(report.getId()).isEqualTo("app");
        assertThat(report.getNamespace()).isEqualTo("shop");
        assertThat(report.getOperation()).isEqualTo(HostOperation.REPORT);
        assertThat(report.getEntitiesList()).containsExactly("Cart");

        placement.host(Set.of("Cart", "Basket")).subscribe();
        assertThat(service.message().getEntitiesList()).containsExactly("Basket", "Cart");
    }

    @Test
    void actorsAreLocatedWhenAllInstancesKnowTheNewTables() throws Exception {
        StreamObserver<PlacementOrder> stream = service.stream();
        service.message();
        Mono<ActorLocation> location = placement.locate("Cart", "1").cache();
        location.subscribe();

        stream.onNext(order("lock", 1));
        assertAcknowledged(HostOperation.LOCK, 1);
        stream.onNext(update(1, Map.of("Cart", List.of(SELF), "Basket", List.of(OTHER))));
        assertAcknowledged(HostOperation.UPDATE, 1);
        assertThat(placement.find("Cart", "1")).isNull();
        assertThat(placement.belongsHere("Cart", "1")).isTrue();
        stream.onNext(order("unlock", 1));
        assertAcknowledged(HostOperation.UNLOCK, 1);

        assertThat(location.block(LIMIT)).isEqualTo(new ActorLocation(PeerAddress.parse(SELF), "app", true));
        assertThat(placement.find("Basket", "1")).isEqualTo(new ActorLocation(PeerAddress.parse(OTHER), "app", false));
        assertThat(placement.locate("Unknown", "1").block(LIMIT)).isNull();
        assertThat(placement.status()).isEqualTo("placement: connected");
    }

    @Test
    void theMembersAreTheHostsInTheTables() throws Exception {
        StreamObserver<PlacementOrder> stream = service.stream();
        service.message();
        assertThat(placement.members()).isEmpty();

        change(stream, 1, Map.of("Cart", List.of(SELF, OTHER), "Basket", List.of(OTHER)));

        assertThat(placement.members())
                .isEqualTo(Map.of(
                        new ActorLocation(PeerAddress.parse(SELF), "app", true), Set.of("Cart"),
                        new ActorLocation(PeerAddress.parse(OTHER), "app", false), Set.of("Cart", "Basket")));
    }

    @Test
    void aChangeIsAcknowledgedWhenActorsThatMoveAwayAreDeactivated() throws Exception {
        StreamObserver<PlacementOrder> stream = service.stream();
        service.message();
        change(stream, 1, Map.of("Cart", List.of(SELF), "Basket", List.of(SELF)));
        moves.clear();
        int epoch = placement.epoch();

        Sinks.Empty<Void> deactivated = Sinks.empty();
        deactivation = deactivated.asMono();
        stream.onNext(order("lock", 2));
        assertAcknowledged(HostOperation.LOCK, 2);
        assertThat(placement.find("Cart", "1")).as("before the update").isNotNull();
        stream.onNext(update(2, Map.of("Cart", List.of(OTHER), "Basket", List.of(SELF))));
        await().atMost(LIMIT).until(() -> !moves.isEmpty());
        assertThat(moves).containsExactly("[Cart]");
        assertThat(placement.epoch()).isNotEqualTo(epoch);
        assertThat(placement.find("Cart", "1")).isNull();
        assertThat(placement.find("Basket", "1"))
                .as("a type that does not change")
                .isNotNull();
        assertThat(service.hasMessage()).isFalse();

        deactivated.tryEmitEmpty();
        assertAcknowledged(HostOperation.UPDATE, 2);
    }

    @Test
    void withoutAConnectionAllActorsAreDeactivatedAndTheInstanceReturns() throws Exception {
        StreamObserver<PlacementOrder> stream = service.stream();
        service.message();
        change(stream, 1, Map.of("Cart", List.of(SELF)));
        moves.clear();

        stream.onCompleted();
        stream = service.stream();
        assertThat(moves).containsExactly("[Cart] disconnected");
        assertThat(placement.find("Cart", "1")).isNull();
        assertThat(service.message().getEntitiesList()).containsExactly("Cart");
        change(stream, 0, Map.of("Cart", List.of(SELF)));
        assertThat(placement.find("Cart", "1")).isNotNull();
    }

    @Test
    void anUnlockOfAnotherRoundIsIgnored() throws Exception {
        StreamObserver<PlacementOrder> stream = service.stream();
        service.message();
        stream.onNext(order("lock", 1));
        assertAcknowledged(HostOperation.LOCK, 1);
        stream.onNext(order("unlock", 1));
        stream.onNext(order("lock", 2));
        assertAcknowledged(HostOperation.LOCK, 2);
        stream.onNext(update(2, Map.of("Cart", List.of(SELF))));
        assertAcknowledged(HostOperation.UPDATE, 2);
        stream.onNext(order("unlock", 1));
        stream.onNext(order("unlock", 2));
        assertAcknowledged(HostOperation.UNLOCK, 2);
        assertThat(placement.find("Cart", "1")).isNotNull();
    }

    @Test
    void tablesThatAreOlderThanTheLockEndTheStream() throws Exception {
        StreamObserver<PlacementOrder> stream = service.stream();
        service.message();
        stream.onNext(order("lock", 2));
        stream.onNext(update(1, Map.of("Cart", List.of(SELF))));
        service.stream();
    }
}
