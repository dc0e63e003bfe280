package dev.inlay.internal.network.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.placement.PlacementDirectory;
import dev.inlay.internal.placement.PlacementMember;
import dev.inlay.internal.placement.TypeCollisions;
import dev.inlay.peer.PeerAddress;
import dev.inlay.protocol.inlay.placement.v1.HostStatus;
import dev.inlay.protocol.inlay.placement.v1.PlacementMessage;
import dev.inlay.protocol.placement.v1.Host;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class RoundSessionTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final List<Host> sent = new CopyOnWriteArrayList<>();
    private volatile Set<String> hosted = Set.of();

    @Test
    void theLastReportHasTheNewestTypesIfTwoThreadsReport() throws Exception {
        Thread reporter = Thread.currentThread();
        Thread[] other = new Thread[1];
        PlacementMember member = new PlacementMember(
                new AppIdentity("app", "shop"),
                PeerAddress.parse("127.0.0.1:50002"),
                () -> {
                    Set<String> types = hosted;
                    if (Thread.currentThread() == reporter) {
                        other[0].start();
                        await().atMost(LIMIT)
                                .until(() -> EnumSet.of(Thread.State.BLOCKED, Thread.State.TERMINATED)
                                        .contains(other[0].getState()));
                    }
                    return types;
                },
                new PlacementDirectory(),
                (types, isConnected) -> Mono.empty(),
                new TypeCollisions());
        RoundSession session = new RoundSession(member, new RecordingTransport(), LIMIT, TimeSource.system());
        other[0] = new Thread(() -> {
            hosted = Set.of("Cart");
            session.report();
        });

        session.run("placement").subscribe();
        other[0].join();

        assertThat(sent).hasSize(2);
        assertThat(sent.get(1).getEntitiesList()).containsExactly("Cart");
    }

    @Test
    void aRoundThatDoesNotGoOnEndsTheSessionWithTheReason() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        PlacementMember member = new PlacementMember(
                new AppIdentity("app", "shop"),
                PeerAddress.parse("127.0.0.1:50002"),
                Set::of,
                new PlacementDirectory(),
                (types, isConnected) -> Mono.empty(),
                new TypeCollisions());
        RoundSession session = new RoundSession(
                member, new RecordingTransport(ScriptedPlacementService.order("lock", 7)), LIMIT, TimeSource.of(clock));

        CompletableFuture<Void> end = session.run("placement").toFuture();
        clock.advanceTimeBy(LIMIT);

        assertThat(end)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("dissemination timeout after 20s: no order has followed 'lock' of version 7");
    }

    private final class RecordingTransport implements PlacementTransport {

        private final List<PlacementOrder> orders;

        RecordingTransport(PlacementOrder... orders) {
            this.orders = List.of(orders);
        }

        @Override
        public Flux<PlacementOrder> report(String address, Flux<Host> messages) {
            messages.subscribe(sent::add);
            return Flux.fromIterable(orders).concatWith(Flux.never());
        }

        @Override
        public Flux<PlacementMessage> join(String address, Flux<HostStatus> messages) {
            return Flux.never();
        }

        @Override
        public void close() {}
    }
}
