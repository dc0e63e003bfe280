package dev.inlay.internal.network.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.peer.PeerAddress;
import dev.inlay.protocol.inlay.placement.v1.AssignedHost;
import dev.inlay.protocol.inlay.placement.v1.Assignment;
import dev.inlay.protocol.inlay.placement.v1.HostStatus;
import dev.inlay.protocol.inlay.placement.v1.Lease;
import dev.inlay.protocol.inlay.placement.v1.PlacementMessage;
import dev.inlay.protocol.placement.v1.Host;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** An instance with a placement service that speaks Inlay's protocol, in virtual time. */
class VersionedPlacementTests {

    private static final String SELF = "127.0.0.1:50002";

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final List<HostStatus> reports = new ArrayList<>();
    private final List<String> moves = new ArrayList<>();
    private final List<Sinks.Many<PlacementMessage>> streams = new ArrayList<>();
    private final Sinks.Empty<Void> ended = Sinks.empty();
    private final PlacementClient placement = new PlacementClient(
            new AppIdentity("app", ""), List.of("service"), new Service(), Duration.ofSeconds(8), TimeSource.of(clock));

    private final class Service implements PlacementTransport {

        @Override
        public Flux<PlacementOrder> report(String address, Flux<Host> messages) {
            return Flux.error(new UnsupportedOperationException());
        }

        @Override
        public Flux<PlacementMessage> join(String address, Flux<HostStatus> messages) {
            return Flux.defer(() -> {
                Sinks.Many<PlacementMessage> stream = Sinks.many().unicast().onBackpressureBuffer();
                streams.add(stream);
                messages.subscribe(reports::add);
                return stream.asFlux();
            });
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void connect() {
        placement.onMove((types, isConnected) -> {
            moves.add(types + (isConnected ? "" : " disconnected"));
            return types.contains("Cart") && !placement.belongsHere("Cart", "1") ? ended.asMono() : Mono.empty();
        });
        placement.host(Set.of("Cart")).subscribe();
        placement.start(PeerAddress.parse(SELF));
    }

    private HostStatus lastReport() {
        return reports.get(reports.size() - 1);
    }

    private void send(PlacementMessage message) {
        streams.get(streams.size() - 1).tryEmitNext(message);
    }

    private void renew() {
        send(PlacementMessage.newBuilder()
                .setLease(
                        Lease.newBuilder().setRenewal(lastReport().getRenewal()).setDurationMillis(10_000))
                .build());
    }

    private void assign(long version, String... types) {
        send(PlacementMessage.newBuilder()
                .setAssignment(Assignment.newBuilder()
                        .setVersion(version)
                        .addHosts(AssignedHost.newBuilder()
                                .setName(SELF)
                                .setAppId("app")
                                .addAllActorTypes(List.of(types))))
                .build());
    }

    @Test
    void noVersionIsAcknowledgedWhileAnActorOfATypeThatWasWithdrawnIsStillEnding() {
        renew();
        assign(1, "Cart");
        assertThat(lastReport().getAcknowledgedVersion()).isEqualTo(1);
        placement.host(Set.of()).subscribe();
        assign(2);
        assign(3, "Basket");
        assertThat(lastReport().getAcknowledgedVersion()).isEqualTo(1);
        ended.tryEmitEmpty();
        assertThat(lastReport().getAcknowledgedVersion()).isEqualTo(3);
    }

    @Test
    void eachVersionIsAcknowledgedAlsoIfTheNextOneHasArrived() {
        renew();
        assign(1, "Cart");
        List<Sinks.Empty<Void>> ends = new ArrayList<>();
        placement.onMove((types, isConnected) -> {
            ends.add(Sinks.empty());
            return ends.get(ends.size() - 1).asMono();
        });
        placement.start(PeerAddress.parse(SELF));
        renew();
        assign(2, "Cart");
        assign(3, "Cart");
        ends.get(ends.size() - 2).tryEmitEmpty();
        assertThat(lastReport().getAcknowledgedVersion()).isEqualTo(2);
    }

    @Test
    void anInstanceHasLeftWhenItsActorsHaveEnded() {
        renew();
        assign(1, "Cart");
        List<String> events = new ArrayList<>();
        placement.host(Set.of()).subscribe(null, null, () -> events.add("left"));
        assign(2);
        assertThat(events).isEmpty();
        ended.tryEmitEmpty();
        assertThat(events).containsExactly("left");
    }

    @Test
    void theLeaseEndsWithoutAnAnswer() {
        ended.tryEmitEmpty();
        renew();
        assign(1, "Cart");
        clock.advanceTimeBy(Duration.ofMillis(9_999));
        assertThat(placement.isReady()).isTrue();
        clock.advanceTimeBy(Duration.ofMillis(1));
        assertThat(placement.isReady()).isFalse();
        assertThat(moves).endsWith("[Cart] disconnected");
        clock.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(streams).hasSize(2);
    }

    @Test
    void anInstanceConnectsAgainIfTheServiceNeverAnswers() {
        clock.advanceTimeBy(Duration.ofSeconds(6));
        assertThat(streams).hasSize(2);
    }
}
