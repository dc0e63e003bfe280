package dev.inlay.internal.blockhound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.blockhound.BlockHound;
import reactor.blockhound.BlockingOperationError;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.ReactorBlockHoundIntegration;
import reactor.core.scheduler.Schedulers;

/** Calls that BlockHound must accept on an event loop. */
class AllowedBlockingCallsTests {

    private static final int SECONDS = 20;

    /**
     * A pool interrupts idle threads while it holds its lock. This thread blocks in {@code interrupt}, so the lock
     * stays held until it is released.
     */
    private static final class LockHoldingThread extends Thread {

        private final CountDownLatch held = new CountDownLatch(1);
        private final CountDownLatch release = new CountDownLatch(1);

        LockHoldingThread(Runnable work) {
            super(work);
        }

        @Override
        public void interrupt() {
            held.countDown();
            try {
                assertThat(release.await(SECONDS, TimeUnit.SECONDS)).isTrue();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            super.interrupt();
        }
    }

    /** In a JVM of its own, because this one accepts every lock. */
    @Test
    @Tag("slow")
    void anEventLoopCanSubmitWorkToALockedPoolAndShutItDown(@TempDir Path folder) throws Exception {
        Path output = folder.resolve("output.txt");
        Process check = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+IgnoreUnrecognizedVMOptions",
                        "-XX:+AllowRedefinitionToAddDeleteMethods",
                        "-cp",
                        System.getProperty("java.class.path"),
                        AsInAnApplication.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(check.waitFor(3 * SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(check.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            check.destroyForcibly();
        }
    }

    static final class AsInAnApplication {

        public static void main(String[] arguments) throws Exception {
            BlockHound.builder()
                    .with(new ReactorBlockHoundIntegration())
                    .with(new AllowedBlockingCalls())
                    .install();

            ThreadPoolExecutor pool = whileLocked(locked -> locked.execute(() -> {}));
            await().until(() -> pool.getCompletedTaskCount() == 2);
            assertThat(whileLocked(ThreadPoolExecutor::shutdown).isShutdown()).isTrue();
            assertThat(whileLocked(ThreadPoolExecutor::shutdownNow).isShutdown())
                    .isTrue();
            assertThatThrownBy(() -> whileLocked(ThreadPoolExecutor::getPoolSize))
                    .hasCauseInstanceOf(BlockingOperationError.class);
        }
    }

    /** Returns a pool that has completed one task, after an event loop has run the action and had to wait for the pool's lock. */
    private static ThreadPoolExecutor whileLocked(Consumer<ThreadPoolExecutor> action) throws Exception {
        AtomicReference<@Nullable LockHoldingThread> first = new AtomicReference<>();
        ThreadPoolExecutor pool = new ThreadPoolExecutor(2, 2, 1, TimeUnit.HOURS, new LinkedBlockingQueue<>(), work -> {
            LockHoldingThread thread = new LockHoldingThread(work);
            Thread chosen = first.compareAndSet(null, thread) ? thread : new Thread(work);
            chosen.setDaemon(true);
            return chosen;
        });
        pool.execute(() -> {});
        LockHoldingThread holding = first.get();
        assertThat(holding).isNotNull();
        await().until(() -> pool.getCompletedTaskCount() == 1 && holding.getState() == Thread.State.WAITING);
        CompletableFuture<Void> keeper = CompletableFuture.runAsync(() -> pool.allowCoreThreadTimeOut(true));
        assertThat(holding.held.await(SECONDS, TimeUnit.SECONDS)).isTrue();

        AtomicReference<@Nullable Thread> watched = new AtomicReference<>();
        CompletableFuture<Void> handedOver = Mono.<Void>fromRunnable(() -> {
                    watched.set(Thread.currentThread());
                    action.accept(pool);
                })
                .subscribeOn(Schedulers.parallel())
                .toFuture();
        await().until(() -> handedOver.isDone() || isWaiting(watched.get()));
        holding.release.countDown();

        handedOver.get(SECONDS, TimeUnit.SECONDS);
        keeper.get(SECONDS, TimeUnit.SECONDS);
        return pool;
    }

    private static boolean isWaiting(@Nullable Thread thread) {
        return thread != null && thread.getState() == Thread.State.WAITING;
    }
}
