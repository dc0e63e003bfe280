package dev.inlay.internal.blockhound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.Test;
import reactor.blockhound.BlockingOperationError;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

class ContendedLocksTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    @Test
    void anEventLoopMayWaitForALock() {
        ReentrantLock lock = new ReentrantLock();
        ReentrantReadWriteLock shared = new ReentrantReadWriteLock();

        assertThat(contend(lock, lock)).succeedsWithin(LIMIT);
        assertThat(contend(shared.writeLock(), shared.readLock())).succeedsWithin(LIMIT);
        assertThat(contend(shared.readLock(), shared.writeLock())).succeedsWithin(LIMIT);
    }

    @Test
    void anEventLoopMayNotWaitWhileItHoldsALock() {
        CompletableFuture<Void> waiting = locked(new ReentrantLock(), () -> {}, () -> LockSupport.parkNanos(1));

        assertThat(waiting).failsWithin(LIMIT).withThrowableThat().withCauseInstanceOf(BlockingOperationError.class);
    }

    private static CompletableFuture<Void> contend(Lock held, Lock wanted) {
        AtomicReference<Thread> loop = new AtomicReference<>();
        held.lock();
        try {
            CompletableFuture<Void> taking = locked(wanted, () -> loop.set(Thread.currentThread()), () -> {});
            await().atMost(LIMIT)
                    .until(() ->
                            taking.isDone() || (loop.get() != null && loop.get().getState() == Thread.State.WAITING));
            return taking;
        } finally {
            held.unlock();
        }
    }

    private static CompletableFuture<Void> locked(Lock lock, Runnable before, Runnable inside) {
        return Mono.<Void>fromRunnable(() -> {
                    before.run();
                    lock.lock();
                    try {
                        inside.run();
                    } finally {
                        lock.unlock();
                    }
                })
                .subscribeOn(Schedulers.parallel())
                .toFuture();
    }
}
