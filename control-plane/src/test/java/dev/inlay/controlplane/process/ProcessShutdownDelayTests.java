package dev.inlay.controlplane.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

class ProcessShutdownDelayTests {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final ProcessReadiness readiness = new ProcessReadiness(time);

    @AfterEach
    void stop() {
        readiness.stop();
        clock.dispose();
    }

    @Test
    void aPodIsNotReadyAndKeepsServingUntilTheDelayIsOver() {
        readiness.start();
        ProcessShutdownDelay delay = new ProcessShutdownDelay(readiness, true, time);
        delay.start();

        CompletableFuture<Void> continued = new CompletableFuture<>();
        delay.stop(() -> continued.complete(null));

        assertThat(readiness.isReady()).isFalse();
        clock.advanceTimeBy(Duration.ofMillis(4999));
        assertThat(continued).isNotDone();
        clock.advanceTimeBy(Duration.ofMillis(1));
        assertThat(continued).isDone();
    }

    @Test
    void outsideOfAClusterThereIsNoDelay() {
        readiness.start();

        CompletableFuture<Void> continued = new CompletableFuture<>();
        new ProcessShutdownDelay(readiness, false, time).stop(() -> continued.complete(null));

        assertThat(readiness.isReady()).isFalse();
        assertThat(continued).isDone();
    }
}
