package dev.inlay.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.publisher.TestPublisher;

class EndingTests {

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final List<String> events = new ArrayList<>();
    private final TestPublisher<String> source =
            TestPublisher.createNoncompliant(TestPublisher.Violation.DEFER_CANCELLATION);

    private Mono<String> watched(Mono<String> call) {
        return Ending.of(
                call,
                value -> events.add("success " + value),
                error -> {
                    events.add("failure " + error.getMessage());
                    return new IllegalStateException("mapped");
                },
                () -> events.add("cancellation"));
    }

    private Disposable subscribe(Mono<String> call) {
        return watched(call)
                .subscribe(
                        value -> events.add("got " + value),
                        error -> events.add("got " + error.getMessage()),
                        () -> events.add("completed"));
    }

    @Test
    void theActionForAValueRunsOnceBeforeTheSubscriberGetsIt() {
        subscribe(Mono.just("tea"));
        assertThat(events).containsExactly("success tea", "got tea", "completed");
    }

    @Test
    void aCallWithoutAValueSucceedsWithNull() {
        subscribe(Mono.empty());
        assertThat(events).containsExactly("success null", "completed");
    }

    @Test
    void theSubscriberGetsTheErrorThatTheActionReturns() {
        subscribe(Mono.error(new IllegalArgumentException("broken")));
        assertThat(events).containsExactly("failure broken", "got mapped");
    }

    @Test
    void anActionThatFailsFailsTheCall() {
        for (Mono<String> call : List.of(Mono.just("tea"), Mono.<String>empty())) {
            StepVerifier.create(Ending.of(
                            call,
                            value -> {
                                throw new IllegalStateException("first");
                            },
                            error -> {
                                throw new IllegalStateException("after the " + error.getMessage());
                            }))
                    .expectErrorMessage("after the first")
                    .verify(LIMIT);
        }
    }

    @Test
    void theActionForACancellationRunsBeforeTheCallIsCancelled() {
        subscribe(Mono.<String>never().doOnCancel(() -> events.add("cancelled")))
                .dispose();
        assertThat(events).containsExactly("cancellation", "cancelled");
    }

    @Test
    void aCancellationAfterTheValueHasNoAction() {
        assertThat(watched(Mono.just("tea")).flux().take(1).blockLast(LIMIT)).isEqualTo("tea");
        assertThat(events).containsExactly("success tea");
    }

    @Test
    void anErrorAfterTheCancellationHasItsActionButIsNotPassedOn() {
        watched(Mono.fromDirect(source))
                .doOnError(error -> events.add("passed on"))
                .subscribe()
                .dispose();
        source.error(new IllegalArgumentException("late"));
        assertThat(events).containsExactly("cancellation", "failure late");
    }

    @Test
    void theCallHasTheContextOfTheSubscriber() {
        Mono<String> call = Mono.deferContextual(context -> Mono.just(context.<String>get("user")));
        assertThat(watched(call)
                        .contextWrite(context -> context.put("user", "ada"))
                        .block(LIMIT))
                .isEqualTo("ada");
    }
}
