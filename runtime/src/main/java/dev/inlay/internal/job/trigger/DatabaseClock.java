package dev.inlay.internal.job.trigger;

import dev.inlay.internal.support.Durations;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/**
 * The time of the database that replicas share, so that they agree on what is due. Between two readings it advances with the monotonic
 * time, so it needs no query, lasts through an outage, and ignores a jump of the local clock. While the local clock agrees with the
 * database, the time is exactly the local one. Thread-safe.
 */
public final class DatabaseClock {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseClock.class);

    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A smaller error is not corrected, or the jitter of the readings would move the time back and forth. */
    private static final Duration TOLERANCE = Duration.ofMillis(50);

    private static final Duration LARGE_SKEW = Duration.ofSeconds(1);

    /** @param isLocal whether the local clock showed this time */
    private record Reading(Instant time, long nanos, boolean isLocal) {}

    private final TimeSource local;
    private final TimeSource time;
    private final Mono<Instant> query;
    private final Mono<Void> started;
    private final Disposable.Swap readings = Disposables.swap();
    private volatile @Nullable Reading latest;
    private volatile boolean hasWarned;

    DatabaseClock(TimeSource local, Mono<Instant> query, boolean follows) {
        this.local = local;
        this.query = query;
        this.time = follows ? local.withClock(() -> timeAt(local.now(), local.nanoTime())) : local;
        this.started = follows ? read().doOnSuccess(done -> keepReading()).cache() : Mono.empty();
    }

    /**
     * Reads nothing yet. A time source with its own scheduler, as that of a test, stays as it is.
     *
     * @param query reads the clock of the database for each subscriber
     */
    public static DatabaseClock of(TimeSource local, Mono<Instant> query) {
        return new DatabaseClock(
                local, query, local.scheduler().equals(TimeSource.system().scheduler()));
    }

    /** For a database in this process. */
    public static DatabaseClock local(TimeSource local) {
        return new DatabaseClock(local, Mono.empty(), false);
    }

    /** Has the local time until the first reading. */
    public TimeSource time() {
        return time;
    }

    /** Completes after the first attempt to read the clock. Never fails, and can be called again. */
    public Mono<Void> start() {
        return started;
    }

    public void stop() {
        readings.dispose();
    }

    private void keepReading() {
        readings.update(Mono.defer(() -> Mono.delay(latest == null ? FIRST_RETRY : INTERVAL, local.detachedScheduler()))
                .then(read())
                .repeat()
                .subscribe());
    }

    private Mono<Void> read() {
        return Mono.defer(() -> {
                    long sent = local.nanoTime();
                    return query.timeout(TIMEOUT, local.detachedScheduler()).doOnNext(answer -> adjust(answer, sent));
                })
                .doOnError(error -> LOG.debug("The clock of the database cannot be read: {}", ErrorMessages.of(error)))
                .onErrorComplete()
                .then();
    }

    private Instant timeAt(Instant own, long nanos) {
        Reading reading = latest;
        if (reading == null) {
            return own;
        }
        Instant expected = reading.time().plusNanos(nanos - reading.nanos());
        return reading.isLocal() && isNear(own, expected, expected, LARGE_SKEW) ? own : expected;
    }

    /** By now the database is at most one round trip past its answer. A correction takes the answer itself, which is never ahead. */
    private void adjust(Instant answer, long sent) {
        Instant own = local.now();
        long nanos = local.nanoTime();
        Instant atMost = answer.plusNanos(nanos - sent);
        Instant current = timeAt(own, nanos);
        Instant next = isNear(current, answer, atMost, TOLERANCE) ? current : answer;
        boolean isLocal = isNear(own, next, next, TOLERANCE);
        latest = new Reading(isLocal ? own : next, nanos, isLocal);
        if (!hasWarned && !isNear(own, answer, atMost, LARGE_SKEW)) {
            hasWarned = true;
            LOG.warn(
                    "The clock of this instance is {} {} that of the database. Jobs, reminders and workflows follow the"
                            + " database, so a due time that is computed from Instant.now() is off by as much (cure:"
                            + " synchronize both clocks, as with NTP)",
                    Durations.format(Duration.between(next, own).abs().truncatedTo(ChronoUnit.MILLIS)),
                    own.isAfter(next) ? "ahead of" : "behind");
        } else if (hasWarned && isLocal) {
            hasWarned = false;
            LOG.info("The clock of this instance agrees with that of the database again");
        }
    }

    private static boolean isNear(Instant time, Instant from, Instant to, Duration margin) {
        return !time.isBefore(from.minus(margin)) && !time.isAfter(to.plus(margin));
    }
}
