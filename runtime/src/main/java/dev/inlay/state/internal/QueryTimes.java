package dev.inlay.state.internal;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonText;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQuery.Compare;
import dev.inlay.state.StateQuery.Operator;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoredValue;
import java.time.Instant;
import java.util.List;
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
                || !(operand(condition.value()) instanceof String text)
                || !TIMESTAMP.matcher(text).matches()) {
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
        if (!TIMESTAMP.matcher(text).matches()) {
            return text;
        }
        String fraction = text.substring(SECOND_LENGTH + 1).replace("Z", "");
        return text.substring(0, SECOND_LENGTH) + "." + fraction + "0".repeat(9 - fraction.length()) + "Z";
    }

    /**
     * Whether a page that was sorted as text has a timestamp at a sort key, and must be sorted by time instead. No index on the
     * key serves that order, so stores do not begin with it.
     */
    public static boolean needsTimeOrder(StateQuery query, List<StoreGetResult> page) {
        return query.sort().stream()
                .anyMatch(sort -> page.stream().anyMatch(item -> hasTimestamp(item.value(), sort.key())));
    }

    private static boolean hasTimestamp(@Nullable StoredValue stored, String key) {
        byte[] json = stored == null ? null : stored.value().bytes();
        String[] path = key.split("\\.", -1);
        try {
            for (int i = 0; json != null && i < path.length; i++) {
                json = JsonText.fields(json).get(path[i]);
            }
            return json != null
                    && json[0] == '"'
                    && TIMESTAMP.matcher(JsonText.text(json)).matches();
        } catch (CodecException notAnObject) {
            return false;
        }
    }
}
