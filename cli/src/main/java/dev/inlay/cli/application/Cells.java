package dev.inlay.cli.application;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats values of an application for humans. */
public final class Cells {

    private static final int MAX_LENGTH = 120;

    private Cells() {}

    /** Payloads and messages come from the users of an application, and a terminal acts on control characters. */
    public static String printable(String text) {
        return text.replaceAll("\\p{Cc}+", " ");
    }

    public static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= MAX_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH)) + "…";
    }

    /** The row of a table for an object, from the names of the columns and their keys. */
    public static Map<String, Object> row(Map<String, Object> object, Map<String, String> columns) {
        Map<String, Object> row = new LinkedHashMap<>();
        columns.forEach((column, key) -> {
            Object value = object.get(key);
            String text = value instanceof Map<?, ?> map ? pairs(map) : value == null ? "" : value.toString();
            row.put(column, printable(text));
        });
        return row;
    }

    /** @param columns each {@code NAME=key} */
    public static Map<String, String> columns(String... columns) {
        Map<String, String> keys = new LinkedHashMap<>();
        for (String column : columns) {
            int equals = column.indexOf('=');
            keys.put(column.substring(0, equals), column.substring(equals + 1));
        }
        return keys;
    }

    public static String pairs(Map<?, ?> map) {
        return map.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .sorted()
                .collect(Collectors.joining(","));
    }

    public static String labelled(String label, String text) {
        return label.isEmpty() || text.isEmpty() ? label + text : label + ": " + text;
    }

    public static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Such as {@code 12ms}, {@code 1.50s} or {@code 2h5m0s}. Events that have waited can be older than those before them. */
    public static String elapsed(Instant from, Instant to) {
        Duration time = to.isBefore(from) ? Duration.ZERO : Duration.between(from, to);
        if (time.toSeconds() == 0) {
            return time.toMillis() + "ms";
        } else if (time.toMinutes() == 0) {
            return String.format(Locale.ROOT, "%.2fs", time.toMillis() / 1000.0);
        }
        return (time.toHours() == 0 ? "" : time.toHours() + "h") + time.toMinutesPart() + "m" + time.toSecondsPart()
                + "s";
    }
}
