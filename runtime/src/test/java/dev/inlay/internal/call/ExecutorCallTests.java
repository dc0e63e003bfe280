package dev.inlay.internal.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.test.scheduler.VirtualTimeScheduler;

class ExecutorCallTests {

    @Test
    void codeRunsOnceAfterARejectionAndADrop() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        List<Runnable> offered = new ArrayList<>();
        Scheduler executor = Schedulers.fromExecutor(task -> {
            offered.add(task);
            if (offered.size() == 1) {
                throw new RejectedExecutionException("full");
            }
        });
        AtomicInteger runs = new AtomicInteger();

        CompletableFuture<Object> result = ExecutorCall.on(
                        executor, Schedulers.immediate(), TimeSource.of(clock), runs::incrementAndGet)
                .toFuture();
        clock.advanceTimeBy(Duration.ofMinutes(2));
        assertThat(offered).hasSize(3);
        List.copyOf(offered).forEach(Runnable::run);

        assertThat(result).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(1);
        assertThat(runs).hasValue(1);
    }
}
