package dev.inlay.component.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.time.BlockingThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.scheduler.Scheduler;
import reactor.test.scheduler.VirtualTimeScheduler;

class GatheringTests {

    private static final Duration LIMIT = Duration.ofMillis(10);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final List<Integer> passed = new ArrayList<>();
    private final Gathering<Integer> gathering = new Gathering<>(clock, LIMIT, passed::add);

    private void add(Integer... items) {
        List.of(items).forEach(gathering::add);
        clock.advanceTime();
    }

    private void finish(int count) {
        IntStream.range(0, count).forEach(i -> gathering.done());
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
    void aGroupWaitsForAsManyItemsAsWereInProgressButNotBeyondTheLimit() {
        add(1, 2, 3);
        clock.advanceTimeBy(LIMIT);
        finish(3);

        add(4, 5);
        assertThat(passed).containsExactly(1, 2, 3);
        add(6);
        assertThat(passed).containsExactly(1, 2, 3, 4, 5, 6);
        finish(3);

        add(7);
        assertThat(passed).hasSize(6);
        clock.advanceTimeBy(LIMIT);
        assertThat(passed).endsWith(7);
    }

    @Test
    void itemsArriveInOrderOnAThreadThatIsNotInterrupted() throws InterruptedException {
        int count = 50_000;
        Scheduler thread = BlockingThreads.create(1, "gathering");
        CountDownLatch end = new CountDownLatch(count);
        AtomicReference<Gathering<Integer>> fast = new AtomicReference<>();
        fast.set(new Gathering<>(thread, Duration.ofNanos(1), item -> {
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
