package dev.inlay.internal.json;

/**
 * Finds the end of a JSON value that is valid and has no whitespace, several times as fast as a parser. Programs write most JSON that way.
 * For all else, including very deep values, it gives up, and the caller uses Jackson, which decides and says what is wrong.
 */
final class CompactJson {

    /** Not a position. */
    static final int UNKNOWN = -1;

    private static final int MAX_DEPTH = 64;

    private CompactJson() {}

    /** Returns the position after the value that begins at a position, or {@link #UNKNOWN}. */
    static int endOfValue(byte[] json, int start) {
        return value(json, start, 0);
    }

    private static int value(byte[] json, int at, int depth) {
        if (at >= json.length) {
            return UNKNOWN;
        }
        return switch (json[at]) {
            case '"' -> endOfString(json, at);
            case '{' -> depth < MAX_DEPTH ? elements(json, at + 1, '}', depth + 1) : UNKNOWN;
            case '[' -> depth < MAX_DEPTH ? elements(json, at + 1, ']', depth + 1) : UNKNOWN;
            case 't' -> word(json, at, "true");
            case 'f' -> word(json, at, "false");
            case 'n' -> word(json, at, "null");
            default -> number(json, at);
        };
    }

    /** The fields of an object or the elements of a list, with the closing bracket. */
    private static int elements(byte[] json, int start, char bracket, int depth) {
        if (is(json, start, bracket)) {
            return start + 1;
        }
        for (int at = start; ; at++) {
            if (bracket == '}') {
                at = endOfString(json, at);
                if (!is(json, at++, ':')) {
                    return UNKNOWN;
                }
            }
            at = value(json, at, depth);
            if (!is(json, at, ',')) {
                return is(json, at, bracket) ? at + 1 : UNKNOWN;
            }
        }
    }

    /** Whether a character is at a position, which may be {@link #UNKNOWN} or the end. */
    static boolean is(byte[] json, int at, char expected) {
        return at >= 0 && at < json.length && json[at] == expected;
    }

    /** Returns the position after the string that begins at a position, or {@link #UNKNOWN}. */
    static int endOfString(byte[] json, int start) {
        int at = is(json, start, '"') ? start + 1 : UNKNOWN;
        while (at > 0 && at < json.length) {
            byte next = json[at++];
            if (next == '"') {
                return at;
            } else if (next == '\\') {
                at = escape(json, at);
            } else if (next < ' ') {
                at = continuation(json, at, next & 0xff);
            }
        }
        return UNKNOWN;
    }

    private static int escape(byte[] json, int at) {
        if (!is(json, at, 'u')) {
            return at < json.length && "\"\\/bfnrt".indexOf(json[at]) >= 0 ? at + 1 : UNKNOWN;
        }
        for (int i = at + 1; i <= at + 4; i++) {
            // Jackson has rules of its own for surrogates in names.
            if (i >= json.length || Character.digit(json[i], 16) < 0 || (i == at + 1 && (json[i] | 0x20) == 'd')) {
                return UNKNOWN;
            }
        }
        return at + 5;
    }

    /** The rest of a character in UTF-8. The ranges of its second byte are those of RFC 3629, section 4. */
    private static int continuation(byte[] json, int start, int lead) {
        int end = start + (lead < 0xe0 ? 1 : lead < 0xf0 ? 2 : 3);
        if (lead < 0xc2 || lead > 0xf4 || end > json.length) {
            return UNKNOWN;
        }
        int min = lead == 0xe0 ? 0xa0 : lead == 0xf0 ? 0x90 : 0x80;
        int max = lead == 0xed ? 0x9f : lead == 0xf4 ? 0x8f : 0xbf;
        for (int at = start; at < end; at++, min = 0x80, max = 0xbf) {
            if ((json[at] & 0xff) < min || (json[at] & 0xff) > max) {
                return UNKNOWN;
            }
        }
        return end;
    }

    private static int word(byte[] json, int at, String word) {
        for (int i = 0; i < word.length(); i++) {
            if (!is(json, at + i, word.charAt(i))) {
                return UNKNOWN;
            }
        }
        return at + word.length();
    }

    private static int number(byte[] json, int start) {
        int at = json[start] == '-' ? start + 1 : start;
        at = is(json, at, '0') ? at + 1 : digits(json, at);
        if (is(json, at, '.')) {
            at = digits(json, at + 1);
        }
        if (is(json, at, 'e') || is(json, at, 'E')) {
            at = digits(json, is(json, at + 1, '+') || is(json, at + 1, '-') ? at + 2 : at + 1);
        }
        return at;
    }

    private static int digits(byte[] json, int start) {
        int at = start;
        while (at < json.length && json[at] >= '0' && json[at] <= '9') {
            at++;
        }
        return at > start ? at : UNKNOWN;
    }
}
