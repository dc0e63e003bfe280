package dev.inlay.internal.state;

import dev.inlay.state.StateQuery.Compare;
import dev.inlay.state.StateQuery.Operator;
import java.time.Instant;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The order of UTC timestamps in queries. Their fractions differ in length, so as text {@code 10:00:00.500Z} would come before
 * {@code 10:00:00Z}. Stores compare them with the fraction padded to nine digits.
 */
public final class QueryTimes {

    /** Matches a whole timestamp, in Java, PostgreSQL and MongoDB. */
    public static final String PATTERN = "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?Z$";

    private static final Pattern TIMESTAMP = Pattern.compile(PATTERN);
    private static final Pattern WITHIN_SECOND =
            Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.+-]|Z\\z)");
    private static final int SECOND_LENGTH = "2025-03-01T10:00:00".length();

    private QueryTimes() {}

    /**
     * The timestamp that a condition orders by.
     *
     * @param padded with nine digits of fraction
     * @param low as text, no timestamp of the same second is less
     * @param high as text, no timestamp of the same second is greater
     */
    public record Bound(String padded, String low, String high) {}

    /** Null if the condition is about equality, or its operand is no timestamp. */
    public static @Nullable Bound bound(Compare condition) {
        if (condition.operator() == Operator.EQ
                || condition.operator() == Operator.NEQ
                || !(operand(condition.value()) instanceof String text)) {
            return null;
        }
        return isTimestamp(text) ? secondOf(text) : null;
    }

    private static boolean isTimestamp(String text) {
        return TIMESTAMP.matcher(text).matches();
    }

    /** The second of a timestamp, or of another text that sorts among timestamps, such as a time with an offset. Otherwise null. */
    static @Nullable Bound secondOf(String text) {
        if (!WITHIN_SECOND.matcher(text).lookingAt()) {
            return null;
        }
        String second = text.substring(0, SECOND_LENGTH);
        return new Bound(padded(text), second, second + "Z");
    }

    /** An {@link Instant} as the text that JSON has for it; any other operand unchanged. */
    public static Object operand(Object value) {
        return value instanceof Instant ? value.toString() : value;
    }

    /** A timestamp with nine digits of fraction; any other text unchanged. */
    public static String padded(String text) {
        if (!isTimestamp(text)) {
            return text;
        }
        String fraction = text.substring(SECOND_LENGTH + 1).replace("Z", "");
        return text.substring(0, SECOND_LENGTH) + "." + fraction + "0".repeat(9 - fraction.length()) + "Z";
    }
}
