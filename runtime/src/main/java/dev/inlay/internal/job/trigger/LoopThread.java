package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.store.StoreException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/** The thread that owns the state of a {@link TriggerLoop}, and the retries of its calls to the store. Thread-safe. */
final class LoopThread {

    static final Logger LOG = LoggerFactory.getLogger(LoopThread.class);
    static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Scheduler.Worker worker;
    private final TimeSource time;
    private volatile boolean isClosed;

    LoopThread(Scheduler scheduler, TimeSource time) {
        this.worker = scheduler.createWorker();
        this.time = time;
    }

    /** Tasks run in the order of these calls. */
    void execute(Runnable task) {
        worker.schedule(task);
    }

    Disposable schedule(Runnable task, long delayNanos) {
        return worker.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
    }

    /** Repeats a call while the database is unavailable, until {@link #close}. */
    <T> Mono<T> retry(Mono<T> call) {
        return call.retryWhen(Retry.fixedDelay(Long.MAX_VALUE, RETRY_DELAY)
                .filter(error -> error instanceof StoreException && !isClosed)
                .scheduler(time.scheduler()));
    }

    /** Reads with {@linkplain #retry retries}, and passes the result on this thread. */
    <T> void read(Mono<T> call, Consumer<T> reader) {
        retry(call).subscribe(result -> execute(() -> reader.accept(result)), error -> {
            if (!isClosed) {
                LOG.error("Triggers cannot be read", error);
            }
        });
    }

    /** Ends the retries. Tasks still run. */
    void close() {
        isClosed = true;
    }
}
