package dev.inlay.component.sqlite.internal;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * Times in the format of SQLite's {@code CURRENT_TIMESTAMP}: UTC, whole seconds. The text has the same order as the
 * times.
 */
final class SqliteTime {

    private static final DateTimeFormatter FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);

    /** Later years have five digits, which would break the order. */
    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");

    private SqliteTime() {}

    static String format(Instant instant) {
        return FORMAT.format(instant.isAfter(LATEST) ? LATEST : instant.truncatedTo(ChronoUnit.SECONDS));
    }

    /** The time of a column; null if it is empty or in an unknown format. */
    static @Nullable Instant parse(@Nullable String text) {
        if (text == null) {
            return null;
        }
        try {
            return LocalDateTime.parse(text, FORMAT).toInstant(ZoneOffset.UTC);
        } catch (DateTimeParseException e) {
            return null;
        }
    }
}
