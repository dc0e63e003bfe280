package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.actor.ActorKey;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.peer.TestPeerErrors;
import dev.inlay.internal.placement.MemberPlacement;
import dev.inlay.internal.placement.Placements;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A second member joins a cluster while an actor is busy, in virtual time. */
class JoiningHostTests implements OutgoingActorCalls {

    private static final InvokeResponse OK = new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty());
    private static final ActorType REENTRANT = new ActorType("Cart", Duration.ofHours(1), Duration.ofSeconds(2), 32);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final SimulatedStore store = new SimulatedStore(new Random(1), clock, true);
    private final List<String> events = new ArrayList<>();
    private final Sinks.One<InvokeResponse> slow = Sinks.one();
    private final Host old = new Host("old");
    private final Host joiner = new Host("new");

    /** The headers that the slow call passes on to its own calls. */
    private MessageHeaders slowTurn = MessageHeaders.empty();

    private Duration deactivationTime = Duration.ZERO;

    /** The real building block and placement of a member. The test takes the place of the member list. */
    private final class Host implements MemberPlacement.Member, ActorHost {

        final PeerAddress address;
        final MemberPlacement placement = Placements.ofMembers(this, 0);
        final SimulatedInstance instance =
                new SimulatedInstance(store, placement, JoiningHostTests.this, TimeSource.of(clock));

        Host(String name) {
            address = new PeerAddress(name, 50002);
            placement.start(address);
        }

        @Override
        public boolean hasLease() {
            return true;
        }

        @Override
        public Duration takeoverTime() {
            return Duration.ZERO;
        }

        @Override
        public Mono<Void> announce() {
            return Mono.empty();
        }

        @Override
        public @Nullable String drainingHost(String type, String id) {
            return draining().contains(Map.entry(type, id)) ? old.address.toString() : null;
        }

        @Override
        public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
            events.add(address.host() + " " + request.method());
            if (!request.method().equals("slow")) {
                return Mono.just(OK);
            }
            slowTurn = request.headers();
            return slow.asMono();
        }

        @Override
        public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
            return Mono.just(TriggerResult.CONTINUE);
        }

        @Override
        public Mono<Void> deactivate(ActorKey actor) {
            return Mono.delay(deactivationTime, clock)
                    .doOnNext(over -> events.add(address.host() + " deactivated"))
                    .then();
        }

        @Override
        public boolean isInProcess() {
            return true;
        }

        CompletableFuture<InvokeResponse> call(String id, String method, MessageHeaders headers) {
            CompletableFuture<InvokeResponse> response = instance.client(RawActorClient.class)
                    .invoke(new ActorKey("Cart", id), new InvokeRequest("", "PUT", method).withHeaders(headers))
                    .toFuture();
            clock.advanceTime();
            return response;
        }

        CompletableFuture<InvokeResponse> call(String id, String method) {
            return call(id, method, MessageHeaders.empty());
        }
    }

    @Override
    public Mono<InvokeResponse> invoke(
            PeerAddress address, String appId, String type, String id, InvokeRequest request) {
        return (address.equals(old.address) ? old : joiner)
                .instance
                .port()
                .invoke(type, id, request)
                .onErrorMap(error -> TestPeerErrors.internal(ErrorMessages.of(error)));
    }

    @Override
    public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
        return Mono.error(new UnsupportedOperationException());
    }

    private Set<Map.Entry<String, String>> draining() {
        return Objects.requireNonNull(old.placement.draining(10));
    }

    private void followWithBoth() {
        Map<String, Map<String, String>> hosts =
                Map.of("Cart", Map.of(old.address.toString(), "lab", joiner.address.toString(), "lab"));
        old.placement.follow(hosts, Set.of());
        clock.advanceTime();
        joiner.placement.follow(hosts, draining());
        clock.advanceTime();
    }

    private void elapse(Duration time) {
        clock.advanceTimeBy(time);
        followWithBoth();
    }

    /** Starts a slow call of the first of two actors that then move to the new host. */
    private Move joinDuringSlowCall(ActorType type) {
        List.of(old, joiner)
                .forEach(host -> host.instance.client(ActorRegistry.class).register(List.of(type), host));
        followWithBoth();
        List<String> ids = IntStream.range(0, 100)
                .mapToObj(Integer::toString)
                .filter(id -> joiner.placement.belongsHere("Cart", id))
                .toList();
        old.placement.follow(Map.of("Cart", Map.of(old.address.toString(), "lab")), Set.of());
        CompletableFuture<InvokeResponse> call = old.call(ids.get(0), "slow");
        followWithBoth();
        return new Move(ids.get(0), ids.get(1), call);
    }

    private record Move(String busy, String idle, CompletableFuture<InvokeResponse> call) {}

    @Test
    void aBusyActorStaysUntilItsTurnAndItsDeactivationHaveEndedAndHoldsUpNoOther() {
        deactivationTime = Duration.ofSeconds(1);
        Move move = joinDuringSlowCall(ActorType.of("Cart"));
        CompletableFuture<InvokeResponse> next = old.call(move.busy, "next");

        assertThat(old.call(move.idle, "other")).isCompletedWithValue(OK);
        elapse(Duration.ofMinutes(10));
        slow.tryEmitValue(OK);
        elapse(Duration.ofMillis(999));
        assertThat(move.call).isCompletedWithValue(OK);
        assertThat(next).isNotDone();
        elapse(Duration.ofMillis(1));

        assertThat(next).isCompletedWithValue(OK);
        assertThat(events).containsExactly("old slow", "new other", "old deactivated", "new next");
    }

    @Test
    void theDrainTimeoutAppliesAgainWhenThePreviousHostStops() {
        Move move = joinDuringSlowCall(ActorType.of("Cart"));
        elapse(Duration.ofMinutes(1));
        assertThat(move.call).isNotDone();

        CompletableFuture<Void> stopped = old.instance.shutDown().toFuture();
        clock.advanceTimeBy(Duration.ofSeconds(1));

        assertThat(move.call).failsWithin(Duration.ZERO).withThrowableThat().withMessageContaining("drain timeout");
        assertThat(stopped).isCompleted();
    }

    @Test
    void aTypeThatIsNotToBeDrainedIsCancelledAtOnce() {
        Move move = joinDuringSlowCall(ActorType.of("Cart").withDrainTimeout(Duration.ZERO));

        assertThat(move.call).isCompletedExceptionally();
    }

    @Test
    void aReentrantChainContinuesAtThePreviousHostAndOtherChainsWait() {
        Move move = joinDuringSlowCall(REENTRANT);
        MessageHeaders otherChain = MessageHeaders.empty().toBuilder()
                .set(ActorRouter.CHAIN_HEADER, "other")
                .build();

        CompletableFuture<InvokeResponse> next = joiner.call(move.busy, "next", otherChain);
        assertThat(old.call(move.busy, "direct", slowTurn)).isCompletedWithValue(OK);
        assertThat(joiner.call(move.busy, "forwarded", slowTurn)).isCompletedWithValue(OK);
        slow.tryEmitValue(OK);
        elapse(Duration.ZERO);

        assertThat(next).isCompletedWithValue(OK);
        assertThat(events).containsExactly("old slow", "old direct", "old forwarded", "old deactivated", "new next");
    }

    @Test
    void aReentrantActorStaysForTwoMinutes() {
        Move move = joinDuringSlowCall(REENTRANT);

        elapse(Duration.ofSeconds(119));
        assertThat(move.call).isNotDone();
        elapse(Duration.ofSeconds(1));

        assertThat(move.call).isCompletedExceptionally();
    }

    @Test
    void aCycleFailsInsteadOfWaitingForTheMove() {
        Move move = joinDuringSlowCall(ActorType.of("Cart"));

        assertThat(List.of(old, joiner))
                .allSatisfy(host -> assertThat(host.call(move.busy, "back", slowTurn))
                        .failsWithin(Duration.ZERO)
                        .withThrowableThat()
                        .havingCause()
                        .isInstanceOfSatisfying(
                                InlayException.class,
                                error -> assertThat(error.code()).isEqualTo(ActorError.CALL_CYCLE)));
    }
}
