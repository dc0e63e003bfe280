package dev.inlay.internal.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** The due times after the first one, without an end. */
interface Rhythm {

    /** No due time after the first one. */
    Rhythm ONCE = (previous, covered) -> null;

    /**
     * The first due time that follows the previous one and is after {@code covered}.
     *
     * @return null if there is none
     */
    @Nullable Instant after(Instant previous, Instant covered);

    /** Whether a trigger covers the time until its end, and not only until its start. */
    default boolean countsFromEnd() {
        return false;
    }

    /** A constant time after the end of each trigger. */
    record FixedDelay(Duration delay) implements Rhythm {
        @Override
        public Instant after(Instant previous, Instant covered) {
            return covered.truncatedTo(ChronoUnit.MILLIS).plusMillis(Math.max(1, delay.toMillis()));
        }

        @Override
        public boolean countsFromEnd() {
            return true;
        }
    }

    /** At a constant distance in whole milliseconds, at least one. */
    static Rhythm every(Duration duration) {
        long period = Math.max(1, duration.toMillis());
        return (previous, covered) -> {
            Instant start = previous.truncatedTo(ChronoUnit.MILLIS);
            long missed = covered.isAfter(start) ? start.until(covered, ChronoUnit.MILLIS) / period : 0;
            return start.plusMillis((missed + 1) * period);
        };
    }

    /** At a distance that may have months or days. */
    static Rhythm every(TimeSpan span) {
        if (!span.hasDate()) {
            return every(span.time());
        }
        return (previous, covered) -> {
            Instant next = span.addTo(previous);
            while (!next.isAfter(covered)) {
                next = span.addTo(next);
            }
            return next;
        };
    }
}
