package dev.inlay.component.kafka.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.time.BlockingThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.test.scheduler.VirtualTimeScheduler;

class AdaptiveBatcherTests {

    private static final Duration LINGER = Duration.ofMillis(10);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final List<Integer> passed = new ArrayList<>();
    private final AdaptiveBatcher<Integer> batcher = new AdaptiveBatcher<>(clock, LINGER, passed::add);

    private void add(Integer... items) {
        List.of(items).forEach(batcher::add);
        clock.advanceTime();
    }

    private void finish(int count) {
        IntStream.range(0, count).forEach(i -> batcher.done());
    }

    @Test
    void aSingleCallerNeverWaits() {
        for (int i = 0; i < 3; i++) {
            add(i);
            assertThat(passed).hasSize(i + 1);
            finish(1);
        }
    }

    @Test
    void aBatchWaitsForAsManyItemsAsWereInFlightButNotBeyondTheLingerTime() {
        add(1, 2, 3);
        clock.advanceTimeBy(LINGER);
        finish(3);

        add(4, 5);
        assertThat(passed).containsExactly(1, 2, 3);
        add(6);
        assertThat(passed).containsExactly(1, 2, 3, 4, 5, 6);
        finish(3);

        add(7);
        assertThat(passed).hasSize(6);
        clock.advanceTimeBy(LINGER);
        assertThat(passed).endsWith(7);
    }

    @Test
    void withoutALingerTimeNoItemWaitsForOthers() {
        List<Runnable> tasks = new ArrayList<>();
        AdaptiveBatcher<Integer> eager =
                new AdaptiveBatcher<>(Schedulers.fromExecutor(tasks::add), Duration.ZERO, passed::add);

        List.of(1, 2, 3).forEach(eager::add);
        assertThat(tasks).hasSize(1);
        tasks.remove(0).run();
        eager.add(4);
        tasks.remove(0).run();

        assertThat(passed).containsExactly(1, 2, 3, 4);
    }

    @Test
    void aFlushDoesNotOvertakeTheOneInProgress() {
        AtomicReference<AdaptiveBatcher<Integer>> nested = new AtomicReference<>();
        nested.set(new AdaptiveBatcher<>(Schedulers.immediate(), Duration.ZERO, item -> {
            if (item == 1) {
                nested.get().add(2);
            }
            passed.add(item);
        }));

        nested.get().add(1);

        assertThat(passed).containsExactly(1, 2);
    }

    @Test
    void itemsArriveInOrderOnAThreadThatIsNotInterrupted() throws InterruptedException {
        int count = 50_000;
        Scheduler thread = BlockingThreads.create(1, "batcher");
        CountDownLatch end = new CountDownLatch(count);
        AtomicReference<AdaptiveBatcher<Integer>> fast = new AtomicReference<>();
        fast.set(new AdaptiveBatcher<>(thread, Duration.ofNanos(1), item -> {
            passed.add(Thread.currentThread().isInterrupted() ? -1 : item);
            fast.get().done();
            end.countDown();
        }));

        IntStream.range(0, count).forEach(fast.get()::add);

        assertThat(end.await(1, TimeUnit.MINUTES)).isTrue();
        assertThat(passed).isEqualTo(IntStream.range(0, count).boxed().toList());
        thread.dispose();
    }
}
