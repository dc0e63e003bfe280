package dev.inlay.internal.concurrent;

import java.util.concurrent.atomic.AtomicBoolean;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * {@link Mono#retryWhen} for a frequent call that rarely fails. That operator subscribes to a pipeline of its own before the first attempt, so
 * it is added only after the first failure, which it then gets again.
 */
public final class LazyRetry {

    private LazyRetry() {}

    public static <T> Mono<T> of(Mono<T> call, Retry retry) {
        return call.onErrorResume(firstFailure -> {
            AtomicBoolean isFirst = new AtomicBoolean(true);
            return Mono.defer(() -> isFirst.getAndSet(false) ? Mono.<T>error(firstFailure) : call)
                    .retryWhen(retry);
        });
    }
}
