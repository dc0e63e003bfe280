package dev.inlay.internal.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class ExpiryCleanupTests {

    @Test
    void a_cleanup_runs_soon_after_the_start_and_again_after_a_failure() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        AtomicInteger runs = new AtomicInteger();
        Mono<Void> failing = Mono.fromRunnable(runs::incrementAndGet).then(Mono.error(new IllegalStateException()));
        Disposable timer = ExpiryCleanup.repeat(Duration.ofHours(1), failing, TimeSource.of(clock));

        clock.advanceTimeBy(Duration.ofSeconds(15));
        assertThat(runs).hasValue(1);
        clock.advanceTimeBy(Duration.ofHours(1));
        assertThat(runs).hasValue(2);
        timer.dispose();
    }
}
