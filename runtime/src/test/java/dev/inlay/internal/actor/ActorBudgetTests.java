package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.ActorListener;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class ActorBudgetTests {

    private final ActorBudget budget = new ActorBudget("calls", 100_000);

    private static ActorKey cart(int id) {
        return new ActorKey("Cart", "" + id);
    }

    @Test
    void hotActorsLeaveRoomForOthers() {
        budget.reserve(cart(1), 50_000);
        assertThatThrownBy(() -> budget.reserve(cart(1), 1))
                .hasMessageContaining("its calls would hold more than 50000");
        budget.reserve(cart(2), 25_000);
        assertThatThrownBy(() -> budget.reserve(cart(2), 1)).hasMessageContainingAll("all actors", "75000");
        budget.reserve(cart(3), 25_000);
        assertThatThrownBy(() -> budget.reserve(cart(4), 1)).hasMessageContainingAll("all actors", "100000");
    }

    @Test
    void aSingleCallIsNeverTooLarge() {
        budget.permit(cart(1), 200_000).release();
        assertThatCode(() -> budget.reserve(cart(1), 200_000)).doesNotThrowAnyException();
    }

    private static final class SilentInstance implements OutgoingActorCalls {

        @Override
        public Mono<InvokeResponse> invoke(
                PeerAddress address, String appId, String type, String id, InvokeRequest request) {
            return Mono.never();
        }

        @Override
        public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
            return Mono.never();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void callsThatWaitForPlacementOrForAnotherInstanceAreLimited(boolean isMoving) {
        TimeSource time = TimeSource.of(VirtualTimeScheduler.create());
        SimulatedPlacement placement = new SimulatedPlacement(-1);
        if (isMoving) {
            placement.onMove((types, isConnected) -> Mono.never());
            placement.follow(1);
        }
        ActorRouter router = new ActorRouter(
                placement,
                new ActiveActors(name -> null, ActorListener.NONE, time),
                new SilentInstance(),
                ResiliencyPolicies.none(),
                Telemetry.none(),
                () -> false,
                type -> null,
                time,
                budget);
        InvokeRequest request = new InvokeRequest("", "PUT", "add").withBody(MessageBody.of(new byte[40_000]));
        CompletableFuture<String> first = ScriptedApplication.outcome(router.call(cart(1), request));
        assertThat(ScriptedApplication.outcome(router.call(cart(2), request))).isNotDone();
        assertThat(ScriptedApplication.outcome(router.call(cart(3), request)).getNow("waits"))
                .startsWith("ERR_ACTOR_OVERLOADED");
        first.cancel(true);
        assertThat(ScriptedApplication.outcome(router.call(cart(3), request))).isNotDone();
    }
}
