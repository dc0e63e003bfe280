package dev.inlay.internal.state;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a search knows of a workflow. The constructor reduces it to what every {@link WorkflowIndex} can hold: strings of at most {@link
 * #MAX_LENGTH} characters without NUL, the first {@link #MAX_TAGS} tags that are no longer than that, and times in microseconds.
 *
 * @param version empty for none
 * @param status as {@code RUNNING}
 * @param updatedAt when the workflow got its status
 */
public record WorkflowRow(
        String instanceId,
        String name,
        String version,
        String status,
        Instant createdAt,
        Instant updatedAt,
        Map<String, String> tags) {

    public static final int MAX_LENGTH = 256;
    public static final int MAX_TAGS = 32;

    /** The last microsecond of the year 9999. */
    public static final long MAX_MICROS = 253_402_300_799_999_999L;

    /** A place in the order of rows, which is that of their creation, and then that of their ids in UTF-8. */
    public record Position(long micros, String instanceId) {

        public static final Comparator<Position> NEWEST_FIRST = Comparator.comparingLong(Position::micros)
                .thenComparing(each -> each.instanceId.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned)
                .reversed();

        public boolean isOlderThan(Position other) {
            return NEWEST_FIRST.compare(this, other) > 0;
        }
    }

    public WorkflowRow {
        name = storable(name);
        version = storable(version);
        createdAt = instant(micros(createdAt));
        updatedAt = instant(micros(updatedAt));
        SortedMap<String, String> kept = new TreeMap<>();
        new TreeMap<>(tags).forEach((key, value) -> {
            if (kept.size() < MAX_TAGS && isStorable(term(key, value))) {
                kept.put(key, value);
            }
        });
        tags = Collections.unmodifiableSortedMap(kept);
    }

    public static boolean isStorable(String text) {
        return text.length() <= MAX_LENGTH && text.indexOf('\0') < 0;
    }

    static String storable(String text) {
        int end = Math.min(text.length(), MAX_LENGTH);
        boolean splitsPair = end < text.length() && Character.isLowSurrogate(text.charAt(end));
        return text.substring(0, splitsPair ? end - 1 : end).replace('\0', ' ');
    }

    /** Since 1970. A time before that or after the year 9999 becomes the nearest one within. */
    public static long micros(Instant time) {
        long seconds = time.getEpochSecond();
        if (seconds < 0) {
            return 0;
        }
        return seconds > MAX_MICROS / 1_000_000 ? MAX_MICROS : seconds * 1_000_000 + time.getNano() / 1_000;
    }

    public static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    private static String term(String key, String value) {
        return key + "=" + value;
    }

    /** Each tag as {@code key=value}, without duplicates. */
    public List<String> tagTerms() {
        return tags.entrySet().stream()
                .map(tag -> term(tag.getKey(), tag.getValue()))
                .distinct()
                .toList();
    }

    public Position position() {
        return new Position(micros(createdAt), instanceId);
    }
}
