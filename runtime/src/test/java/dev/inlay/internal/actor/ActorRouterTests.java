package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.actor.ActorKey;
import dev.inlay.error.InlayException;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.peer.TestPeerErrors;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.telemetry.ActorListener;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.PeerAddress;
import dev.inlay.peer.PeerException;
import dev.inlay.time.TimeSource;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** An instance that hosts no actors itself. */
class ActorRouterTests {

    private final TimeSource time = TimeSource.of(VirtualTimeScheduler.create());

    /** Another instance, which answers reminders with an error. */
    private record FailingInstance(String message) implements OutgoingActorCalls {

        @Override
        public Mono<InvokeResponse> invoke(
                PeerAddress address, String appId, String type, String id, InvokeRequest request) {
            return Mono.error(new UnsupportedOperationException());
        }

        @Override
        public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
            return Mono.error(new IllegalStateException("rpc error: code = Internal desc = " + message));
        }
    }

    private Mono<ActorHost.TriggerResult> remind(String error) {
        ActorRouter router = new ActorRouter(
                new SimulatedPlacement(-1),
                new ActiveActors(name -> null, ActorListener.NONE, time),
                new FailingInstance(error),
                ResiliencyPolicies.none(),
                Telemetry.none(),
                () -> false,
                type -> null,
                time);
        return router.remind(new ActorKey("Cart", "42"), ActorTrigger.reminder("expire", JobData.NONE));
    }

    /** Refuses connections. */
    private record DeadInstance(PeerException refusal) implements OutgoingActorCalls {

        @Override
        public Mono<InvokeResponse> invoke(
                PeerAddress address, String appId, String type, String id, InvokeRequest request) {
            return Mono.error(refusal);
        }

        @Override
        public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
            return Mono.error(refusal);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 5", "9, 9"})
    void aCallOfADeadHostIsRetriedFiveTimesOrUntilItsActorsAreTakenOver(int takeoverSeconds, int retrySeconds) {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        SimulatedPlacement placement = new SimulatedPlacement(-1);
        placement.takeoverTime = Duration.ofSeconds(takeoverSeconds);
        ActorRouter router = new ActorRouter(
                placement,
                new ActiveActors(name -> null, ActorListener.NONE, time),
                new DeadInstance(TestPeerErrors.connectionRefused()),
                ResiliencyPolicies.none(),
                Telemetry.none(),
                () -> false,
                type -> null,
                TimeSource.of(clock));

        CompletableFuture<InvokeResponse> call = router.call(
                        new ActorKey("Cart", "42"), new InvokeRequest("", "PUT", "add"))
                .toFuture();

        clock.advanceTimeBy(Duration.ofSeconds(retrySeconds).minusMillis(1));
        assertThat(call).isNotDone();
        clock.advanceTimeBy(Duration.ofMillis(1));
        assertThat(call).isCompletedExceptionally();
    }

    @Test
    void aReminderThatAnActorElsewhereCancelsIsNoFailure() {
        assertThat(remind("reminder has been canceled").block()).isEqualTo(ActorHost.TriggerResult.CANCEL);
    }

    @Test
    void aReminderIsUndeliveredOnlyIfTheOtherInstanceSaysSo() {
        String report = ErrorMessages.of(new UndeliveredException(new ConnectException("Connection refused")));

        assertThatThrownBy(() -> remind(report).block()).isInstanceOf(UndeliveredException.class);
        assertThatThrownBy(() -> remind("error from actor service: (500) Connection refused")
                        .block())
                .isInstanceOf(InlayException.class);
    }

    @Test
    void aReminderThatAnotherInstanceDeclinesIsDeclinedHere() {
        String report = ErrorMessages.of(UndeliveredException.declined("no method"));

        assertThatThrownBy(() -> remind(report).block())
                .matches(error -> TriggerOutcome.of(error).kind() == TriggerOutcome.Kind.DECLINED);
    }

    @ParameterizedTest
    @CsvSource({
        "error invoke actor method: remote actor moved, true",
        "error from actor service: (500) error invoke actor method: remote actor moved, false"
    })
    void aCallIsNotRepeatedBecauseItsActorHasPassedOnTheRefusalOfAnotherCall(String error, boolean isRepeated) {
        assertThat(ActorRouter.isRefused(TestPeerErrors.internal(error))).isEqualTo(isRepeated);
    }

    @Test
    void aReminderIsNotCancelledByTheWordsOfItsFailure() {
        assertThatThrownBy(() -> remind("error from actor service: (500) reminder has been canceled")
                        .block())
                .isInstanceOf(InlayException.class);
    }
}
