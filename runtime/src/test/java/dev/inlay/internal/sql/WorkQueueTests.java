package dev.inlay.internal.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.component.ComponentCode;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

class WorkQueueTests {

    @Test
    void workThatFailsBecauseItIsCancelledIsNotReportedAsADroppedError() throws InterruptedException {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        WorkQueue queue = new WorkQueue("the database", Schedulers.fromExecutorService(thread));
        CountDownLatch started = new CountDownLatch(1);
        RuntimeException interrupted = new IllegalStateException("interrupted during connection acquisition");
        List<Throwable> dropped = new CopyOnWriteArrayList<>();
        Hooks.onErrorDropped(dropped::add);
        try {
            Disposable work = ComponentCode.guard(queue.run(0, Mono.fromCallable(() -> {
                        started.countDown();
                        try {
                            return new CountDownLatch(1).await(1, TimeUnit.MINUTES);
                        } catch (InterruptedException e) {
                            throw interrupted;
                        }
                    })))
                    .subscribe();
            started.await();

            work.dispose();

            thread.shutdownNow();
            assertThat(thread.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            Hooks.resetOnErrorDropped();
        }
        assertThat(dropped).doesNotContain(interrupted);
    }
}
