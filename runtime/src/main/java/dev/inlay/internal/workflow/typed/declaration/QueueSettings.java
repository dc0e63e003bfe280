package dev.inlay.internal.workflow.typed.declaration;

import dev.inlay.internal.support.Durations;
import dev.inlay.internal.workflow.QueueStatus;
import dev.inlay.internal.workflow.core.QueueChange;
import dev.inlay.internal.workflow.core.QueueRoute;
import dev.inlay.workflow.StartOptions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The limits of a queue, for all instances together. 0 stands for none.
 *
 * @param interval between two admissions
 */
public record QueueSettings(int concurrency, int perKey, Duration interval) {

    private static final Pattern PRIORITY = Pattern.compile("\\d{1,9}");
    private static final Pattern RATE = Pattern.compile("([1-9]\\d{0,5})/(\\d*)([smh])");

    /**
     * @param rate as {@code 10/s} or {@code 5/15m}
     * @throws IllegalArgumentException if a value is invalid, or all are missing
     */
    public static QueueSettings of(@Nullable Integer concurrency, @Nullable Integer perKey, @Nullable String rate) {
        if (concurrency == null && perKey == null && rate == null) {
            throw new IllegalArgumentException("the queue has no limit (expected: concurrency, per-key or rate)");
        }
        return new QueueSettings(
                limit("concurrency", concurrency),
                limit("per-key", perKey),
                rate == null ? Duration.ZERO : interval(rate));
    }

    /** @param tags those of the workflow's start */
    public QueueRoute route(String queue, Map<String, String> tags) {
        String key = tags.get(StartOptions.QUEUE_KEY);

        return new QueueRoute(
                queue,
                key != null && perKey > 0
                        ? new QueueRoute.Gate(idOf(queue.length() + ":" + queue + key), perKey, 0)
                        : null,
                concurrency > 0 || !interval.isZero()
                        ? new QueueRoute.Gate(idOf(queue), concurrency, interval.toNanos() / 1_000)
                        : null,
                priorityOf(tags.getOrDefault(StartOptions.QUEUE_PRIORITY, "")));
    }

    /** Other clients can set any tag, and an invalid one must not overtake valid ones. */
    private static int priorityOf(String tag) {
        int priority = PRIORITY.matcher(tag).matches() ? Integer.parseInt(tag) : 0;
        return priority <= StartOptions.MAX_PRIORITY ? priority : 0;
    }

    /** Names and keys can have characters that the id of an actor cannot. */
    private static String idOf(String name) {
        return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static int limit(String name, @Nullable Integer value) {
        if (value != null && (value < 1 || value > QueueChange.MAX_CONCURRENCY)) {
            throw new IllegalArgumentException(
                    name + " is " + value + " (expected: 1 to " + QueueChange.MAX_CONCURRENCY + ")");
        }
        return value == null ? 0 : value;
    }

    private static Duration interval(String rate) {
        Matcher parts = RATE.matcher(rate.strip());
        Duration period = parts.matches()
                ? Durations.parse((parts.group(2).isEmpty() ? "1" : parts.group(2)) + parts.group(3))
                : Duration.ZERO;
        if (period.isZero()) {
            throw new IllegalArgumentException(
                    "rate is '" + rate + "' (expected: a number and a period, as 10/s, 100/m or 5/15m)");
        }
        return period.dividedBy(Long.parseLong(parts.group(1)));
    }

    public QueueStatus.Definition definition(String queue) {
        return new QueueStatus.Definition(queue, perKey, route(queue, Map.of()).shared());
    }
}
