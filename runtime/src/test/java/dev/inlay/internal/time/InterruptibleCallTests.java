package dev.inlay.internal.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

class InterruptibleCallTests {

    private final Scheduler threads = Schedulers.fromExecutorService(Executors.newSingleThreadExecutor());
    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch proceed = new CountDownLatch(1);
    private final CompletableFuture<Boolean> isInterrupted = new CompletableFuture<>();

    @AfterEach
    void close() {
        threads.dispose();
    }

    @Test
    void codeIsInterruptedWhenItsCallIsCancelled() throws Exception {
        Disposable call = InterruptibleCall.on(threads, () -> {
                    pause();
                    return null;
                })
                .subscribe();

        assertThat(entered.await(20, TimeUnit.SECONDS)).isTrue();
        call.dispose();

        assertThat(isInterrupted.get(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aCallerThatHasItsResultIsNotInterrupted() throws Exception {
        Disposable call = InterruptibleCall.on(threads, () -> {
                    Thread.currentThread().interrupt();
                    return "done";
                })
                .doOnNext(result -> pause())
                .subscribe();

        assertThat(entered.await(20, TimeUnit.SECONDS)).isTrue();
        call.dispose();
        proceed.countDown();

        assertThat(isInterrupted.get(20, TimeUnit.SECONDS)).isFalse();
    }

    private void pause() {
        entered.countDown();
        try {
            proceed.await();
            isInterrupted.complete(Thread.interrupted());
        } catch (InterruptedException e) {
            isInterrupted.complete(true);
        }
    }
}
