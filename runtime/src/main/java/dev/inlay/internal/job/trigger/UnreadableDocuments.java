package dev.inlay.internal.job.trigger;

import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * Keeps a caller of {@link LoopThread#read} going when a document is damaged or of a later version. That method retries only a
 * {@link StoreException}, and after any other error its caller would wait for good. Each instance logs once a minute. Thread-safe.
 */
final class UnreadableDocuments {

    private final RateLimit errors;

    UnreadableDocuments(TimeSource time) {
        this.errors = new RateLimit(Duration.ofMinutes(1), time);
    }

    /**
     * Returns the call, with the fallback in place of each error that is not one of the store.
     *
     * @param consequence begins the log message, and says what waits for the document
     */
    <T> Mono<T> recover(Mono<T> call, Supplier<String> consequence, Function<Throwable, Mono<T>> fallback) {
        return call.onErrorResume(error -> !(error instanceof StoreException), error -> {
            if (errors.tryAcquire()) {
                LoopThread.LOG.error("{}: {}", consequence.get(), ErrorMessages.of(error));
            }
            return fallback.apply(error);
        });
    }
}
