package dev.inlay.internal.support;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes durations in Go's format: {@code 1h30m}, {@code 500ms}, {@code 1.5s}. Manifests and flags use it.
 */
public final class Durations {

    private static final Pattern WHOLE =
            Pattern.compile("([+-]?)((?:(?:\\d++\\.?\\d*+|\\.\\d++)(?:ns|us|µs|μs|ms|s|m|h))++|0)");
    private static final Pattern PART = Pattern.compile("(\\d+\\.?\\d*|\\.\\d+)(ns|us|µs|μs|ms|s|m|h)");
    private static final Map<String, Long> NANOS = Map.of(
            "ns", 1L,
            "us", 1_000L,
            "µs", 1_000L,
            "μs", 1_000L,
            "ms", 1_000_000L,
            "s", 1_000_000_000L,
            "m", 60_000_000_000L,
            "h", 3_600_000_000_000L);

    /** In characters. Reading a number takes quadratic time. */
    private static final int MAX_LENGTH = 1024;

    /** No process runs that long, and a scheduler can still add it to its clock in nanoseconds. */
    private static final Duration LONGEST_DELAY = Duration.ofDays(100 * 365);

    /** As good as forever, but a store or broker can still add it to the current time. */
    private static final Duration LONGEST_TTL = Duration.ofDays(1000 * 365);

    private Durations() {}

    /** Shortens a TTL to at most 1,000 years, in both directions. */
    public static Duration boundedTtl(Duration ttl) {
        if (ttl.compareTo(LONGEST_TTL) > 0) {
            return LONGEST_TTL;
        }
        return ttl.compareTo(LONGEST_TTL.negated()) < 0 ? LONGEST_TTL.negated() : ttl;
    }

    /** The nanoseconds that a scheduler has to wait for a time, however far away it is; zero if it has passed. */
    public static long nanosUntil(Instant now, Instant time) {
        if (!time.isAfter(now)) {
            return 0;
        }
        return (time.isAfter(now.plus(LONGEST_DELAY)) ? LONGEST_DELAY : Duration.between(now, time)).toNanos();
    }

    /**
     * Reads a Go duration.
     *
     * @throws IllegalArgumentException if the text has another format; the message shows both
     */
    public static Duration parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "a duration has " + text.length() + " characters (expected: at most " + MAX_LENGTH + ")");
        }
        Matcher whole = WHOLE.matcher(text.strip());
        if (!whole.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a duration (expected: number and unit, as 500ms, 5s or 1h30m)");
        }
        BigDecimal nanos = BigDecimal.ZERO;
        Matcher part = PART.matcher(whole.group(2));
        while (part.find()) {
            long unit = NANOS.getOrDefault(part.group(2), 1L);
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
        }
        try {
            Duration duration = Duration.ofNanos(nanos.toBigInteger().longValueExact());
            return "-".equals(whole.group(1)) ? duration.negated() : duration;
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is too long a duration (expected: at most 292 years)", e);
        }
    }

    /** Reads a Go duration, or a whole number as seconds. */
    public static Duration parseOrSeconds(String text) {
        String stripped = text.strip();
        return stripped.matches("[+-]?\\d{1,10}") ? Duration.ofSeconds(Long.parseLong(stripped)) : parse(stripped);
    }

    /** Writes a duration as Go does: {@code 500ms}, {@code 1.5s}, {@code 1m30s}, {@code 1h0m0s}. */
    public static String format(Duration duration) {
        if (duration.isNegative()) {
            return "-" + format(duration.negated());
        }
        if (duration.compareTo(Duration.ofSeconds(1)) < 0) {
            return formatFraction(duration.toNanos());
        }
        StringBuilder text = new StringBuilder();
        if (duration.toHours() > 0) {
            text.append(duration.toHours()).append('h');
        }
        if (duration.toMinutes() > 0) {
            text.append(duration.toMinutesPart()).append('m');
        }
        BigDecimal seconds =
                BigDecimal.valueOf(duration.toSecondsPart()).add(BigDecimal.valueOf(duration.toNanosPart(), 9));
        return text.append(plain(seconds)).append('s').toString();
    }

    private static String formatFraction(long nanos) {
        if (nanos == 0) {
            return "0s";
        }
        if (nanos < 1_000) {
            return nanos + "ns";
        }
        return nanos < 1_000_000
                ? plain(BigDecimal.valueOf(nanos, 3)) + "µs"
                : plain(BigDecimal.valueOf(nanos, 6)) + "ms";
    }

    private static String plain(BigDecimal number) {
        return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
    }
}
