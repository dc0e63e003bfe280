package dev.inlay.internal.telemetry;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits the values of one label of a meter. A registry keeps a time series for every value it has seen, and callers
 * can choose many values. So only the first values are used; all later ones are replaced by a common value.
 * Thread-safe.
 */
public final class LabelValues {

    private static final int MAX_LENGTH = 256;
    private static final char REPLACEMENT = '\uFFFD';

    private final Set<String> values = ConcurrentHashMap.newKeySet();
    private final int maxValues;
    private final String other;

    /**
     * Creates the label.
     *
     * @param maxValues how many different values it can have
     * @param other replaces all further values
     */
    public LabelValues(int maxValues, String other) {
        this.maxValues = maxValues;
        this.other = other;
    }

    /** The label for a value, without control characters and with at most {@value #MAX_LENGTH} characters. */
    public String of(String value) {
        if (values.contains(value)) {
            return value;
        }
        String label = readable(value);
        if (values.contains(label)) {
            return label;
        }
        if (values.size() >= maxValues) {
            return other;
        }
        values.add(label);
        return label;
    }

    private static String readable(String value) {
        boolean plain = value.length() <= MAX_LENGTH && value.chars().allMatch(c -> c >= ' ' && c < 0x7f);
        if (plain) {
            return value;
        }
        StringBuilder readable = new StringBuilder();
        value.codePoints()
                .limit(MAX_LENGTH)
                .map(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ? REPLACEMENT : c)
                .forEach(readable::appendCodePoint);
        return readable.toString();
    }
}
