package dev.inlay.internal.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.support.DetachedThreads;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ElasticSchedulerTests {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int MAX_THREADS = 20;

    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final ElasticScheduler scheduler = new ElasticScheduler(MAX_THREADS, work -> {
        Thread thread = DetachedThreads.create(work, "elastic");
        threads.add(thread);
        return thread;
    });

    @AfterEach
    void dispose() {
        scheduler.dispose();
    }

    private <T> CompletableFuture<T> run(Callable<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        scheduler.schedule(() -> {
            try {
                result.complete(task.call());
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private CompletableFuture<Void> runAll(int count, Callable<?> task) {
        return CompletableFuture.allOf(
                IntStream.range(0, count).mapToObj(number -> run(task)).toArray(CompletableFuture<?>[]::new));
    }

    @Test
    void noTaskWaitsForOneThatBlocks() {
        for (int round = 0; round < 200; round++) {
            CountDownLatch together = new CountDownLatch(MAX_THREADS);

            assertThat(runAll(MAX_THREADS, () -> {
                        together.countDown();
                        together.await();
                        return null;
                    }))
                    .succeedsWithin(TIMEOUT);
        }
    }

    @Test
    void tasksBeyondTheLimitWaitForAThread() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(MAX_THREADS);
        CountDownLatch gate = new CountDownLatch(1);
        CompletableFuture<Void> all = runAll(3 * MAX_THREADS, () -> {
            begun.countDown();
            gate.await();
            return null;
        });
        begun.await();

        gate.countDown();

        assertThat(all).succeedsWithin(TIMEOUT);
        assertThat(threads).hasSize(MAX_THREADS);
    }

    @Test
    void aTaskThatArrivesWhileAThreadBecomesIdleIsRun() {
        for (int round = 0; round < 2_000; round++) {
            assertThat(run(() -> true)).succeedsWithin(TIMEOUT);
        }
    }

    @Test
    void anInterruptDoesNotReachTheNextTask() {
        for (int round = 0; round < 100; round++) {
            scheduler.schedule(() -> Thread.currentThread().interrupt());

            assertThat(run(Thread::interrupted)).succeedsWithin(TIMEOUT).isEqualTo(false);
        }
    }

    @Test
    void disposingInterruptsTasksAndEndsAllThreads() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        CompletableFuture<Void> blocked = run(() -> {
            begun.countDown();
            new CountDownLatch(1).await();
            return null;
        });
        begun.await();
        assertThat(run(() -> true)).succeedsWithin(TIMEOUT);

        scheduler.dispose();

        assertThat(blocked).failsWithin(TIMEOUT).withThrowableThat().withCauseInstanceOf(InterruptedException.class);
        for (Thread thread : threads) {
            thread.join(TIMEOUT.toMillis() / 2);
        }
        assertThat(threads).noneMatch(Thread::isAlive);
        assertThatThrownBy(() -> scheduler.schedule(() -> {})).isInstanceOf(RejectedExecutionException.class);
    }
}
