package dev.inlay.internal.call;

import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Records of named numbers in a {@link HintStore}. Work must not depend on that store, so calls neither fail nor take long. */
record CrashRecords(HintStore store, TimeSource time) {

    private static final Logger LOG = LoggerFactory.getLogger(CrashRecords.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** A new map, which is empty for an unknown id. No value if the store has failed. */
    Mono<Map<String, Long>> read(String id) {
        return lenient(() -> store.read(id).defaultIfEmpty(new byte[0]).map(stored -> {
            Map<String, Long> numbers = new HashMap<>();
            ContextText.read(new String(stored, StandardCharsets.UTF_8))
                    .forEach((name, value) -> numbers.put(name, Long.valueOf(value)));
            return numbers;
        }));
    }

    /** Deletes a record without numbers. */
    Mono<Void> write(String id, Map<String, Long> numbers) {
        return lenient(() -> numbers.isEmpty()
                ? store.delete(id)
                : store.write(id, ContextText.write(numbers).getBytes(StandardCharsets.UTF_8)));
    }

    private <T> Mono<T> lenient(Supplier<Mono<T>> call) {
        return Mono.defer(call)
                .timeout(TIMEOUT, time.scheduler())
                .doOnError(error -> LOG.debug("The record of crashes is unavailable: {}", ErrorMessages.of(error)))
                .onErrorComplete();
    }
}
