package dev.inlay.internal.endpoint;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Normalizes the path of a request: removes double slashes, {@code .} and {@code ..}, and percent-encodes all bytes
 * that are not allowed in a path. Existing escapes are kept.
 *
 * <p>In an invocation, {@code ..} cannot leave the method's path. Otherwise a caller could reach another application or
 * the API.
 */
public final class RequestPath {

    private static final String PUNCTUATION = "-._~!$&'()*+,;=:@/%";
    private static final boolean[] ALLOWED = new boolean[128];

    static {
        for (char c = 0; c < ALLOWED.length; c++) {
            ALLOWED[c] = (c >= 'a' && c <= 'z')
                    || (c >= 'A' && c <= 'Z')
                    || (c >= '0' && c <= '9')
                    || PUNCTUATION.indexOf(c) >= 0;
        }
    }

    private RequestPath() {}

    /** Whether all escapes are valid. */
    public static boolean isWellFormed(String path) {
        for (int i = path.indexOf('%'); i >= 0; i = path.indexOf('%', i + 1)) {
            if (i + 2 >= path.length()
                    || Character.digit(path.charAt(i + 1), 16) < 0
                    || Character.digit(path.charAt(i + 2), 16) < 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * The normalized path without leading slash. A trailing slash is kept.
     *
     * @param raw the path as it was received, one character for each byte
     */
    public static String normalize(String raw) {
        String path = raw.startsWith("/") ? raw.substring(1) : raw;
        return isNormalized(path) ? path : resolve(escape(path, RequestPath::isAllowed));
    }

    private static boolean isNormalized(String path) {
        char last = '/';
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            if (!isAllowed(c) || (last == '/' && (c == '/' || c == '.'))) {
                return false;
            }
            last = c;
        }
        return true;
    }

    /** Percent-encodes the bytes beyond ASCII in a query. Each arrives as one character, which would be sent on as two bytes of UTF-8. */
    public static String escapeNonAscii(String query) {
        return escape(query, c -> c < 0x80 || c > 0xff);
    }

    private static boolean isAllowed(int c) {
        return c < ALLOWED.length && ALLOWED[c];
    }

    private static String escape(String text, IntPredicate isKept) {
        StringBuilder encoded = new StringBuilder(text.length() + 16);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isKept.test(c)) {
                encoded.append(c);
            } else {
                encoded.append('%').append(hexDigit(c >> 4)).append(hexDigit(c));
            }
        }
        return encoded.toString();
    }

    private static char hexDigit(int value) {
        return Character.toUpperCase(Character.forDigit(value & 0xf, 16));
    }

    private static String resolve(String path) {
        List<String> kept = new ArrayList<>();
        int root = 0;
        String last = "";
        for (String segment : path.split("/", -1)) {
            last = segment;
            if (segment.equals("..")) {
                if (kept.size() > root) {
                    kept.remove(kept.size() - 1);
                }
            } else if (!segment.isEmpty() && !segment.equals(".")) {
                kept.add(segment);
                root = root == 0 && isMethodRoot(kept) ? kept.size() : root;
            }
        }
        boolean hasTrailingSlash = last.isEmpty() || last.equals(".") || last.equals("..");
        return String.join("/", kept) + (hasTrailingSlash && !kept.isEmpty() ? "/" : "");
    }

    /**
     * Whether these segments are {@code v1.0/invoke/<target>/method}. The target may be a URL with several segments.
     */
    private static boolean isMethodRoot(List<String> segments) {
        int size = segments.size();
        return size >= 4
                && segments.get(size - 1).equals("method")
                && segments.get(0).equals("v1.0")
                && segments.get(1).equals("invoke");
    }
}
