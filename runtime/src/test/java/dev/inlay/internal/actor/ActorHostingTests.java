package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.internal.placement.Placement;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

class ActorHostingTests {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final SlowPlacement placement = new SlowPlacement();
    private final SimulatedInstance instance = new SimulatedInstance(
            new SimulatedStore(new Random(1), clock, true), placement, new NoNetwork(), TimeSource.of(clock));
    private final ActorRegistry registry = instance.client(ActorRegistry.class);

    /** Learns of withdrawn types later, as a placement service does. */
    private static final class SlowPlacement implements Placement {

        private Set<String> hosted = Set.of();
        private Set<String> known = Set.of();
        private @Nullable Runnable meanwhile;
        private final Sinks.Empty<Void> change = Sinks.empty();

        /** Knows from now on that the types are here. */
        void learn(Set<String> types) {
            known = types;
            change.tryEmitEmpty();
        }

        @Override
        public void onMove(MoveListener listener) {}

        @Override
        public void start(PeerAddress self) {}

        @Override
        public Mono<Void> host(Set<String> types) {
            return Mono.fromRunnable(() -> {
                Runnable other = meanwhile;
                meanwhile = null;
                if (other != null) {
                    other.run();
                }
                hosted = types;
            });
        }

        @Override
        public @Nullable ActorLocation find(String type, String id) {
            return known.contains(type) ? new ActorLocation(new PeerAddress("127.0.0.1", 1), "lab", true) : null;
        }

        @Override
        public Mono<ActorLocation> locate(String type, String id) {
            return Mono.fromSupplier(() -> find(type, id));
        }

        @Override
        public boolean belongsHere(String type, String id) {
            return known.contains(type);
        }

        @Override
        public Mono<Void> nextChange() {
            return change.asMono();
        }

        @Override
        public boolean isHosting(Set<String> types) {
            return known.containsAll(types);
        }

        @Override
        public int epoch() {
            return 0;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public String status() {
            return "slow";
        }

        @Override
        public Mono<Void> close() {
            return Mono.empty();
        }
    }

    private static final class NoNetwork implements OutgoingActorCalls {

        @Override
        public Mono<InvokeResponse> invoke(
                PeerAddress address, String appId, String type, String id, InvokeRequest request) {
            return Mono.error(new UnsupportedOperationException());
        }

        @Override
        public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
            return Mono.error(new UnsupportedOperationException());
        }
    }

    private Disposable register(String type) {
        return registry.register(List.of(ActorType.of(type)), instance);
    }

    @Test
    void typesThatAreRegisteredAtTheSameTimeAreAllAnnounced() {
        placement.meanwhile = () -> register("Basket");
        register("Cart");
        assertThat(placement.hosted).containsExactlyInAnyOrder(SimulatedInstance.TYPE, "Cart", "Basket");
    }

    @Test
    void theInstanceIsReadyWhenPlacementKnowsItsActors() {
        assertThat(instance.readiness().unreadyParts()).containsExactly("internal-placement-service");
        placement.learn(Set.of(SimulatedInstance.TYPE));
        assertThat(instance.readiness().isReady()).isTrue();
    }

    @Test
    void aCallWaitsWhilePlacementDoesNotKnowThatItsTypeWasWithdrawn() {
        Disposable cart = register("Cart");
        placement.known = Set.of("Cart");
        cart.dispose();
        List<String> events = new ArrayList<>();
        instance.client(RawActorClient.class)
                .invoke(new ActorKey("Cart", "42"), new InvokeRequest("", "PUT", "add"))
                .subscribe(null, error -> events.add(String.valueOf(error.getMessage())));
        assertThat(events).isEmpty();
        placement.known = Set.of();
        clock.advanceTimeBy(Duration.ofSeconds(30));
        assertThat(events).singleElement().asString().contains("did not find address for actor 'Cart/42'");
    }
}
