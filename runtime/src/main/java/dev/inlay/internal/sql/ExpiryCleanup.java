package dev.inlay.internal.sql;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Deletes the expired rows of a state table that several instances share. One of them does so in each interval.
 *
 * @param claim records a cleanup, unless there was one within this many milliseconds; returns the number of changed rows
 * @param deletePage deletes some expired rows on each subscription, and returns whether there may be more
 */
public record ExpiryCleanup(LongFunction<Mono<Long>> claim, Mono<Boolean> deletePage) {

    private static final Logger LOG = LoggerFactory.getLogger(ExpiryCleanup.class);

    /** Instances that live shorter than the interval must clean up, too. */
    private static final Duration FIRST = Duration.ofSeconds(15);

    /** @param interval zero or less for never */
    public Disposable schedule(String store, Duration interval, TimeSource time) {
        if (interval.toMillis() <= 0) {
            return Disposables.disposed();
        }
        return repeat(interval, Mono.defer(() -> run(store, interval)), time);
    }

    /** Runs a cleanup of any kind soon after the start, and then in each interval, also after a failure. */
    public static Disposable repeat(Duration interval, Mono<?> cleanup, TimeSource time) {
        return Flux.interval(interval.compareTo(FIRST) < 0 ? interval : FIRST, interval, time.scheduler())
                .onBackpressureDrop()
                .flatMap(tick -> cleanup.onErrorComplete(), 1)
                .subscribe();
    }

    private Mono<Void> run(String store, Duration interval) {
        // A little less, so that this instance's own last cleanup does not count.
        return claim.apply(interval.toMillis() / 10 * 9)
                .filter(claimed -> claimed > 0)
                .flatMapMany(claimed -> deletePage.expand(hasMore -> hasMore ? deletePage : Mono.empty()))
                .doOnError(error -> LOG.warn(
                        "State store {} could not delete expired values and retries in {}: {}",
                        store,
                        interval,
                        error.getMessage()))
                .onErrorComplete()
                .then();
    }
}
