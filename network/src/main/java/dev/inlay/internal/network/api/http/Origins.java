package dev.inlay.internal.network.api.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The origins of web pages that may call the API. Immutable.
 *
 * @param any whether all origins are allowed
 * @param checksEveryHost whether a public host name is rejected also by an API that listens beyond loopback
 */
record Origins(boolean any, boolean checksEveryHost, List<Pattern> patterns) {

    private static final String ANY = "*";

    /** The entry that allows no origin, and sets {@link #checksEveryHost}. */
    private static final String NONE = "none";

    /** A pattern with at most one asterisk: the text before it, and the text after it or null. */
    private record Pattern(String start, @Nullable String end) {

        static Pattern of(String text) {
            int star = text.indexOf('*');
            return star < 0 ? new Pattern(text, null) : new Pattern(text.substring(0, star), text.substring(star + 1));
        }

        boolean matches(String origin) {
            return end == null
                    ? origin.equals(start)
                    : origin.length() >= start.length() + end.length()
                            && origin.startsWith(start)
                            && origin.endsWith(end);
        }
    }

    /**
     * Parses a list of origins.
     *
     * @param allowed origins separated by commas, each with at most one asterisk; {@code *} for all; {@code none}
     *     for no other
     */
    static Origins of(String allowed) {
        List<String> listed = new ArrayList<>();
        for (String origin : allowed.split(",")) {
            listed.add(origin.strip().toLowerCase(Locale.ROOT));
        }
        boolean any = listed.contains(ANY);
        boolean none = listed.removeIf(NONE::equals);
        listed.removeIf(String::isEmpty);
        return new Origins(any, none && !any, listed.stream().map(Pattern::of).toList());
    }

    /** Whether no origin is allowed. */
    boolean isEmpty() {
        return !any && patterns.isEmpty();
    }

    boolean allows(String origin) {
        String lower = origin.toLowerCase(Locale.ROOT);
        return any || patterns.stream().anyMatch(pattern -> pattern.matches(lower));
    }
}
