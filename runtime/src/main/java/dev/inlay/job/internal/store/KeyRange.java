package dev.inlay.job.internal.store;

/**
 * The keys that start with a prefix, as a range of the index.
 *
 * @param from the prefix
 * @param to the first key after the range
 */
public record KeyRange(String from, String to) {

    /** The rest of this range after all keys with a prefix. */
    public KeyRange after(String prefix) {
        return new KeyRange(of(prefix).to(), to);
    }

    public static KeyRange of(String prefix) {
        int last = prefix.length();
        while (last > 0) {
            int point = prefix.codePointBefore(last);
            last -= Character.charCount(point);
            if (point < Character.MAX_CODE_POINT) {
                int next = point + 1 == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : point + 1;
                return new KeyRange(prefix, prefix.substring(0, last) + Character.toString(next));
            }
        }
        throw new IllegalArgumentException("no key follows the prefix '" + prefix + "'");
    }
}
