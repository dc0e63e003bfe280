package dev.inlay.internal.job.control;

import dev.inlay.internal.job.model.SchedulerDocuments;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A request for starts within the rate limit of a method, which holds for all instances together. Starts are spaced evenly, and time
 * without starts is not made up for.
 *
 * @param interval the time for each start
 * @param asker identifies the instance
 * @param isStarving whether to reserve the next grant. Otherwise the instance with the fastest clock would get each one
 */
public record StartRate(String method, Duration interval, String asker, boolean isStarving) {

    /** At a high rate, the starts of this time are granted together, because each grant is a write. */
    private static final Duration BATCH_TIME = Duration.ofMillis(100);

    /** A grant that is further in the future comes from a wrong clock. */
    private static final Duration MAX_SKEW = Duration.ofMinutes(10);

    /** How long the others wait for the instance that has reserved a grant. */
    private static final Duration RESERVATION_TIME = Duration.ofSeconds(2);

    /**
     * @param starts how many the instance may make until it asks again
     * @param untilNext when to ask again
     */
    public record Grant(int starts, Duration untilNext) {}

    /** The document. */
    record Granted(Instant last, @Nullable String reservedFor) {}

    private int starts() {
        return (int) Math.max(1, BATCH_TIME.dividedBy(interval));
    }

    private Duration spacing() {
        return interval.multipliedBy(starts());
    }

    Mono<Grant> take(ApplicationStore store) {
        String key = store.key(SchedulerDocuments.RATE, method);
        return SchedulerDocuments.untilWritten(store.documents()
                .get(key)
                .defaultIfEmpty("")
                .flatMap(stored -> {
                    Instant now = store.time().now();
                    Granted before = stored.isEmpty()
                            ? new Granted(now.minus(spacing()), null)
                            : SchedulerDocuments.decode(key, stored, Granted.class);
                    Grant grant = grant(before, now);
                    Granted after = grant.starts() > 0
                            ? new Granted(now, null)
                            : isStarving && before.reservedFor() == null ? new Granted(before.last(), asker) : before;
                    return after.equals(before)
                            ? Mono.just(grant)
                            : store.documents()
                                    .write(
                                            key,
                                            stored,
                                            SchedulerDocuments.encode(after),
                                            now.plus(spacing()).plus(MAX_SKEW))
                                    .filter(Boolean::booleanValue)
                                    .map(written -> grant);
                }));
    }

    Grant grant(Granted before, Instant now) {
        Instant next = before.last().plus(spacing());
        if (before.last().isBefore(now.plus(MAX_SKEW))) {
            if (now.isBefore(next)) {
                return new Grant(0, Duration.between(now, next));
            }
            if (before.reservedFor() != null
                    && !asker.equals(before.reservedFor())
                    && now.isBefore(next.plus(RESERVATION_TIME))) {
                return new Grant(0, BATCH_TIME);
            }
        }
        return new Grant(starts(), spacing());
    }
}
