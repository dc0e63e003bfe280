package dev.inlay.job.internal.control;

import dev.inlay.job.internal.store.Documents;
import java.time.Duration;
import java.time.Instant;
import reactor.core.publisher.Mono;

/**
 * The rate limit of a method, for all instances together. Starts are spaced evenly, and time without starts is not made up for.
 *
 * @param interval the time for each start
 */
public record StartRate(String method, Duration interval) {

    /** At a high rate, the starts of this time are granted together, because each grant is a write. */
    private static final Duration BATCH_TIME = Duration.ofMillis(100);

    /** A grant that is further in the future comes from a wrong clock. */
    private static final Duration MAX_SKEW = Duration.ofMinutes(10);

    /**
     * @param starts how many the instance may make until the next grant
     * @param untilNext the time until the next grant
     */
    public record Grant(int starts, Duration untilNext) {}

    Mono<Grant> take(ApplicationStore store) {
        String key = store.key(Documents.RATE, method);
        int starts = (int) Math.max(1, BATCH_TIME.dividedBy(interval));
        Duration spacing = interval.multipliedBy(starts);
        return Documents.untilWritten(
                store.documents().get(key).defaultIfEmpty("").flatMap(last -> {
                    Instant now = store.time().now();
                    Duration wait = last.isEmpty()
                            ? Duration.ZERO
                            : Duration.between(now, Instant.parse(last).plus(spacing));
                    if (wait.compareTo(Duration.ZERO) > 0 && wait.compareTo(spacing.plus(MAX_SKEW)) < 0) {
                        return Mono.just(new Grant(0, wait));
                    }
                    return store.documents()
                            .write(key, last, now.toString(), now.plus(spacing).plus(MAX_SKEW))
                            .filter(Boolean::booleanValue)
                            .map(written -> new Grant(starts, spacing));
                }));
    }
}
