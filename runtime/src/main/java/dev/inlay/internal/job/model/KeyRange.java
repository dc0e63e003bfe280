package dev.inlay.internal.job.model;

import java.util.List;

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

    /** The range of one key. No key has a control character. */
    public static KeyRange only(String key) {
        return new KeyRange(key, key + "\1");
    }

    /** The keys with a prefix, before and after those of the background tasks under it. */
    public static List<KeyRange> withoutTasks(String prefix) {
        KeyRange all = of(prefix);
        String tasks = prefix + TaskNames.PREFIX;
        return JobKeys.isOfReminder(prefix) ? List.of(all) : List.of(new KeyRange(prefix, tasks), all.after(tasks));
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
