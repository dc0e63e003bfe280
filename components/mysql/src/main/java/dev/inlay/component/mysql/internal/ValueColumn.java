package dev.inlay.component.mysql.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.internal.json.JsonText;
import dev.inlay.state.StateValue;
import java.util.Base64;

/**
 * A value as its row has it. A document that a JSON column would refuse or round is stored like other bytes, which daprd returns unchanged,
 * too.
 *
 * @param json the document, or a string with the bytes in base64
 */
record ValueColumn(String json, boolean isBinary) {

    /** MariaDB's limit; MySQL's is 100. */
    private static final int MAX_DEPTH = 31;

    /** What a {@code long} and a {@code double} always keep. */
    private static final int INTEGER_DIGITS = 18;

    private static final int DECIMAL_DIGITS = 15;

    /** @param parsesJson whether the column converts numbers */
    static ValueColumn of(StateValue value, boolean parsesJson) {
        if (value.json()) {
            String text = new String(value.bytes(), UTF_8);
            // The replacement character stands for bytes that are not UTF-8.
            if (text.indexOf('\uFFFD') < 0 && fits(text, parsesJson)) {
                return new ValueColumn(text, false);
            }
        }
        return new ValueColumn('"' + Base64.getEncoder().encodeToString(value.bytes()) + '"', true);
    }

    private static boolean fits(String json, boolean parsesJson) {
        int depth = 0;
        boolean isInString = false;
        int i = 0;
        while (i < json.length()) {
            char c = json.charAt(i++);
            if (c == '"') {
                isInString = !isInString;
            } else if (c == '\\') {
                // Half of a surrogate pair is refused. Whole pairs are rarely escaped.
                if (json.regionMatches(true, i, "ud", 0, 2)) {
                    return false;
                }
                i++;
            } else if (!isInString) {
                depth += c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0;
                int end = parsesJson && c >= '0' && c <= '9' ? endOfNumber(json, i) : -1;
                if (depth > MAX_DEPTH || (end >= 0 && !isKept(json.substring(i - 1, end)))) {
                    return false;
                }
                i = Math.max(i, end);
            }
        }
        return true;
    }

    private static int endOfNumber(String json, int from) {
        int end = from;
        while (end < json.length() && "0123456789.eE+-".indexOf(json.charAt(end)) >= 0) {
            end++;
        }
        return end;
    }

    private static boolean isKept(String number) {
        return number.indexOf('e') < 0
                && number.indexOf('E') < 0
                && number.length() <= (number.indexOf('.') < 0 ? INTEGER_DIGITS : DECIMAL_DIGITS + 1);
    }

    /** Fails if the row is damaged. */
    StateValue value() {
        byte[] bytes = json.getBytes(UTF_8);
        if (!isBinary) {
            // MySQL adds spaces.
            return StateValue.json(JsonText.compact(bytes));
        }
        if (!json.startsWith("\"")) {
            throw new IllegalArgumentException("the row is marked as binary, but its value is no string");
        }
        return StateValue.raw(Base64.getDecoder().decode(json.substring(1, json.length() - 1)));
    }

    /** Its size in a statement, where quotes and backslashes are escaped. */
    long sentBytes() {
        long bytes = 0;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            boolean hasTwo = c >= 0x80 || c == '"' || c == '\'' || c == '\\';
            bytes += c >= 0x800 && !Character.isSurrogate(c) ? 3 : hasTwo ? 2 : 1;
        }
        return bytes;
    }
}
