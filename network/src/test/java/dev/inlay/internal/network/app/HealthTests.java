package dev.inlay.internal.network.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.app.AppOptions;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The runtime checks the health of its application and rejects calls while it is unhealthy. */
class HealthTests {

    private static final AppOptions.HealthCheck CHECK =
            new AppOptions.HealthCheck("/healthz", Duration.ofSeconds(5), Duration.ofMillis(500), 3);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final AtomicInteger checks = new AtomicInteger();
    private final List<Boolean> states = new ArrayList<>();
    private Mono<Void> result = Mono.empty();
    private final ProbedHealth health = new ProbedHealth(
            CHECK,
            Mono.defer(() -> {
                checks.incrementAndGet();
                return result;
            }),
            TimeSource.of(clock));

    private void start() {
        health.states().subscribe(states::add);
        health.start();
        clock.advanceTime();
    }

    private void passInterval() {
        clock.advanceTimeBy(CHECK.interval());
    }

    /** s: success, f: failure; the expected health after each. */
    @ParameterizedTest
    @CsvSource({
        "3, f,            n",
        "3, s,            y",
        "3, sff,          yyy",
        "3, sfff,         yyyn",
        "3, sffsff,       yyyyyy",
        "3, sfffff,       yyynnn",
        "3, sfffs,        yyyny",
        "3, sfffsff,      yyynyyy",
        "1, sfs,          yny",
        "2, ffffffs,      nnnnnny"
    })
    void oneSuccessMakesHealthyAndAThresholdOfFailuresInARowMakesUnhealthy(
            int threshold, String results, String expected) {
        HealthTracker tracker = new HealthTracker(threshold);
        StringBuilder actual = new StringBuilder();
        results.chars().forEach(outcome -> {
            boolean before = tracker.isHealthy();
            boolean changed = tracker.record(outcome == 's');
            assertThat(changed).isEqualTo(before != tracker.isHealthy());
            actual.append(tracker.isHealthy() ? 'y' : 'n');
        });
        assertThat(actual).hasToString(expected);
    }

    @Test
    void theFirstCheckIsImmediateAndTheNextOnesFollowTheInterval() {
        start();
        assertThat(checks).hasValue(1);
        IntStream.range(0, 3).forEach(i -> passInterval());
        assertThat(checks).hasValue(4);
    }

    @Test
    void theApplicationIsUnhealthyUntilTheFirstSuccess() {
        result = Mono.error(new IllegalStateException("connection refused"));
        start();
        assertThat(health.isHealthy()).isFalse();
        result = Mono.empty();
        passInterval();
        assertThat(health.isHealthy()).isTrue();
        assertThat(states).containsExactly(false, true);
    }

    @Test
    void subscribersReceiveChangesOnly() {
        start();
        passInterval();
        result = Mono.error(new IllegalStateException("status code: 503"));
        IntStream.range(0, 5).forEach(i -> passInterval());
        result = Mono.empty();
        passInterval();
        assertThat(states).containsExactly(false, true, false, true);
        List<Boolean> late = new ArrayList<>();
        health.states().subscribe(late::add);
        assertThat(late).as("a later subscriber").containsExactly(true);
    }

    @Test
    void aTimeoutIsAFailure() {
        start();
        result = Mono.never();
        IntStream.range(0, 3).forEach(i -> passInterval());
        assertThat(health.isHealthy()).as("the third check is still running").isTrue();
        clock.advanceTimeBy(CHECK.timeout());
        assertThat(health.isHealthy()).isFalse();
    }

    @Test
    void onlyTheFirstCheckIsRepeatedAtOnceAfterATimeout() {
        result = Mono.never();
        start();
        result = Mono.empty();
        clock.advanceTimeBy(CHECK.timeout());
        assertThat(health.isHealthy()).isTrue();

        result = Mono.never();
        passInterval();
        assertThat(checks).hasValue(3);
    }

    @Test
    void noChecksRunAfterStop() {
        start();
        health.stop();
        passInterval();
        assertThat(checks).hasValue(1);
        StepVerifier.create(health.states()).expectNext(true).expectComplete().verify(Duration.ofSeconds(5));
    }

    @Test
    void awaitHealthyCompletesWhenTheApplicationIsHealthy() {
        result = Mono.error(new IllegalStateException("not yet"));
        AtomicInteger waited = new AtomicInteger();
        health.awaitHealthy().subscribe(null, null, waited::incrementAndGet);
        start();
        assertThat(waited).hasValue(0);
        result = Mono.empty();
        passInterval();
        assertThat(waited).hasValue(1);
        assertThat(AppHealth.alwaysHealthy().awaitHealthy().toFuture()).isCompleted();
    }

    @Test
    void callsToAnUnhealthyApplicationAreRejected() {
        AtomicInteger calls = new AtomicInteger();
        HealthGate gate = new HealthGate(
                request -> {
                    calls.incrementAndGet();
                    return Mono.just(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty()));
                },
                health);
        Mono<InvokeResponse> call = gate.invoke(new InvokeRequest("app", "GET", "order"));
        StepVerifier.create(call)
                .expectErrorSatisfies(error -> assertThat(error)
                        .hasMessage("app is not in a healthy state")
                        .isInstanceOfSatisfying(
                                InlayException.class,
                                rejected -> assertThat(rejected.code()).isEqualTo(InvokeError.APP_UNHEALTHY)))
                .verify(Duration.ofSeconds(5));
        assertThat(calls).hasValue(0);
        start();
        StepVerifier.create(call).expectNextCount(1).expectComplete().verify(Duration.ofSeconds(5));
        assertThat(calls).hasValue(1);
    }

    @Test
    void aTimeoutLongerThanTheIntervalIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new AppOptions.HealthCheck("/", Duration.ofSeconds(1), Duration.ofSeconds(2), 3))
                .withMessageContainingAll("2s", "1s");
    }
}
