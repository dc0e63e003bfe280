package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.peer.TestPeerErrors;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.ActorListener;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The calling instance has the method {@code added}. The actor is on an instance of an older version. */
class MissingMethodTests implements OutgoingActorCalls {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private String error = "actor method not found: actors/Cart/42/method/added";

    private static final class NewVersion implements ActorHost {

        @Override
        public boolean hasMethod(String actorType, String method) {
            return method.equals("added");
        }

        @Override
        public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
            return Mono.never();
        }

        @Override
        public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
            return Mono.never();
        }

        @Override
        public Mono<Void> deactivate(ActorKey actor) {
            return Mono.empty();
        }
    }

    @Override
    public Mono<InvokeResponse> invoke(
            PeerAddress address, String appId, String type, String id, InvokeRequest request) {
        return error.isEmpty()
                ? Mono.just(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty()))
                : Mono.error(TestPeerErrors.internal("error invoke actor method: " + error));
    }

    @Override
    public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
        return Mono.never();
    }

    private CompletableFuture<InvokeResponse> call(String method, Duration callTimeout) {
        ActorType cart =
                new ActorType("Cart", ActorType.DEFAULT_IDLE_TIMEOUT, ActorType.DEFAULT_DRAIN_TIMEOUT, 0, callTimeout);
        ActorRouter router = new ActorRouter(
                new SimulatedPlacement(-1),
                new ActiveActors(name -> new HostedType(cart, new NewVersion()), ActorListener.NONE, time),
                this,
                ResiliencyPolicies.none(),
                Telemetry.none(),
                () -> false,
                type -> null,
                time);
        return router.call(new ActorKey("Cart", "42"), new InvokeRequest("", "PUT", method))
                .toFuture();
    }

    @Test
    void aCallWaitsForAHostWithItsMethod() {
        CompletableFuture<InvokeResponse> call = call("added", Duration.ZERO);
        clock.advanceTimeBy(Duration.ofSeconds(20));
        error = "";

        clock.advanceTimeBy(Duration.ofSeconds(1));

        assertThat(call).isCompletedWithValueMatching(response -> response.status() == 200);
    }

    @ParameterizedTest
    @CsvSource({"0, 30", "5, 5"})
    void itWaitsForThirtySecondsOrTheCallTimeout(int callTimeout, int seconds) {
        CompletableFuture<InvokeResponse> call = call("added", Duration.ofSeconds(callTimeout));

        clock.advanceTimeBy(Duration.ofSeconds(seconds).minusMillis(1));
        assertThat(call).isNotDone();
        clock.advanceTimeBy(Duration.ofMillis(1));
        assertThat(call).failsWithin(Duration.ZERO).withThrowableThat().withMessageEndingWith(error);
    }

    @ParameterizedTest
    @CsvSource({"misspelt, Cart/42/method/misspelt", "added, Stock/1/method/added"})
    void neitherAnUnknownMethodNorOneThatHasRunIsCalledAgain(String method, String missing) {
        error = "actor method not found: actors/" + missing;

        assertThat(call(method, Duration.ZERO)).isCompletedExceptionally();
    }
}
