package dev.inlay.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

class LazyRetryTests {

    private final AtomicInteger attempts = new AtomicInteger();

    private Mono<Integer> succeedingAt(int attempt) {
        return Mono.fromSupplier(attempts::incrementAndGet)
                .flatMap(number -> number < attempt
                        ? Mono.error(new IllegalStateException("attempt " + number))
                        : Mono.just(number));
    }

    @Test
    void aCallThatSucceedsDoesNotSubscribeToTheRetries() {
        AtomicInteger subscriptions = new AtomicInteger();
        Retry retry = Retry.from(failures -> failures.doOnSubscribe(any -> subscriptions.incrementAndGet()));

        assertThat(LazyRetry.of(succeedingAt(1), retry).block()).isEqualTo(1);
        assertThat(subscriptions).hasValue(0);
    }

    @Test
    void theRetriesSeeEachFailureOnceAndCountTheFirst() {
        List<String> seen = new ArrayList<>();
        Retry retry = Retry.max(2)
                .doBeforeRetry(signal ->
                        seen.add(signal.totalRetries() + ": " + signal.failure().getMessage()))
                .onRetryExhaustedThrow((spec, last) -> last.failure());

        assertThatThrownBy(LazyRetry.of(succeedingAt(4), retry)::block).hasMessage("attempt 3");
        assertThat(seen).containsExactly("0: attempt 1", "1: attempt 2");
    }
}
