package dev.inlay.internal.component;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class InitDeadlineTests {

    @Test
    void theTimeoutBeginsAgainWhileTheJvmLoadsClasses() {
        assertThat(secondOfTheEnd(0, true)).isEqualTo(5);
        assertThat(secondOfTheEnd(12, true)).isEqualTo(16);
    }

    @Test
    void aServerThatRefusesGetsNoMoreTime() {
        assertThat(secondOfTheEnd(12, false)).isEqualTo(5);
    }

    @Test
    void theTimeoutEndsEvenIfClassesAreLoadedForEver() {
        assertThat(secondOfTheEnd(10_000, true)).isBetween(120L, 126L);
    }

    private static long secondOfTheEnd(long secondsOfLoading, boolean isUnanswered) {
        VirtualTimeScheduler scheduler = VirtualTimeScheduler.create();
        Mono<Long> classes =
                Mono.fromSupplier(() -> Math.min(scheduler.now(TimeUnit.MILLISECONDS), secondsOfLoading * 1000));
        AtomicLong end = new AtomicLong(-1);
        new InitDeadline(TimeSource.of(scheduler), classes)
                .after(Duration.ofSeconds(5), () -> isUnanswered)
                .subscribe(over -> end.set(scheduler.now(TimeUnit.SECONDS)));
        scheduler.advanceTimeBy(Duration.ofMinutes(10));
        return end.get();
    }
}
