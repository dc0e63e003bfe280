package dev.inlay.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

class FixedRateTests {

    private static final int CALLS = 100;
    private static final Duration LENGTH = Duration.ofMillis(100);

    private final FixedRate rate = new FixedRate(1000);
    private final AtomicInteger calls = new AtomicInteger();

    @Test
    void aCallDoesNotWaitForTheResponsesToEarlierOnes() {
        Sinks.Empty<Void> lastCall = Sinks.empty();

        Duration latency = rate.latency(
                () -> calls.incrementAndGet() == CALLS ? Mono.fromRunnable(lastCall::tryEmitEmpty) : lastCall.asMono(),
                LENGTH);

        // The second call is due after 1 ms, and ends with the last, which is due after 99 ms.
        assertThat(latency).isGreaterThanOrEqualTo(Duration.ofMillis(98));
    }

    @Test
    void aPauseOfTheCallerCountsForTheCallsThatItDelays() {
        Duration latency = rate.latency(
                () -> calls.incrementAndGet() == 1
                        ? Mono.fromRunnable(() -> Mono.delay(LENGTH).block())
                        : Mono.empty(),
                LENGTH);

        assertThat(latency).isGreaterThanOrEqualTo(Duration.ofMillis(90));
    }

    @Test
    void aFailedCallFailsTheRound() {
        assertThatThrownBy(() -> rate.latency(
                        () -> calls.incrementAndGet() == 2
                                ? Mono.error(new IllegalStateException("refused"))
                                : Mono.empty(),
                        LENGTH))
                .hasMessageContaining("refused");
    }
}
