package dev.inlay.internal.support;

/** The form in which the keys and labels of tasks are stored. */
public final class StoredLabels {

    private static final int MAX_LENGTH = 200;

    private StoredLabels() {}

    /** A key or a label as it is stored: one short line. */
    public static String of(String text) {
        String line = text.replaceAll("[\\p{Cc}\\p{Cs}]+", " ").strip();
        return line.codePointCount(0, line.length()) <= MAX_LENGTH
                ? line
                : line.substring(0, line.offsetByCodePoints(0, MAX_LENGTH));
    }
}
