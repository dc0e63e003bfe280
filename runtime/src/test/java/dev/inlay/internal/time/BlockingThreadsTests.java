package dev.inlay.internal.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import reactor.core.scheduler.Scheduler;

class BlockingThreadsTests {

    private final BlockingQueue<String> done = new LinkedBlockingQueue<>();

    @Test
    void acceptedWorkIsFinishedAfterTheEnd() throws InterruptedException {
        Scheduler thread = BlockingThreads.create(1, "test");
        CountDownLatch isDisposed = new CountDownLatch(1);
        thread.schedule(() -> {
            try {
                isDisposed.await();
                done.add("running");
            } catch (InterruptedException e) {
                done.add("interrupted");
            }
        });
        thread.schedule(() -> done.add("waiting"));
        thread.schedule(() -> done.add("delayed"), 10, TimeUnit.MILLISECONDS);

        thread.dispose();
        isDisposed.countDown();

        assertThat(next()).isEqualTo("running");
        assertThat(next()).isEqualTo("waiting");
        assertThat(next()).isEqualTo("delayed");
        assertThat(thread.isDisposed()).isTrue();
        assertThatThrownBy(() -> thread.schedule(() -> {})).isInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void theProcessDoesNotWaitForThem() throws InterruptedException {
        Scheduler thread = BlockingThreads.create(1, "test");

        thread.schedule(() -> done.add(Thread.currentThread().isDaemon() ? "no" : "yes"));

        assertThat(next()).isEqualTo("no");
        thread.dispose();
    }

    private String next() throws InterruptedException {
        return String.valueOf(done.poll(20, TimeUnit.SECONDS));
    }
}
