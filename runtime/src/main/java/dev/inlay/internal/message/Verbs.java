package dev.inlay.internal.message;

import java.util.Locale;
import java.util.Set;

/** The HTTP verbs of requests to applications. */
public final class Verbs {

    private static final Set<String> KNOWN =
            Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "CONNECT", "OPTIONS", "TRACE", "PATCH");

    /** The idempotent verbs by RFC 9110. */
    private static final Set<String> IDEMPOTENT = Set.of("GET", "HEAD", "PUT", "DELETE", "OPTIONS", "TRACE");

    private static final Set<String> USUALLY_EMPTY = Set.of("GET", "HEAD", "DELETE");

    private Verbs() {}

    /** The verb in upper case; {@code POST} for unknown ones, as in Dapr. */
    public static String canonical(String verb) {
        String upper = verb.toUpperCase(Locale.ROOT);
        return KNOWN.contains(upper) ? upper : "POST";
    }

    /** Whether a request with this verb, in upper case, can be repeated even if it may have been executed. */
    public static boolean isIdempotent(String verb) {
        return IDEMPOTENT.contains(verb);
    }

    /** Many servers do not expect a chunked body with such a verb, and daprd announces no length for an empty body. */
    public static boolean isUsuallyEmpty(String verb) {
        return USUALLY_EMPTY.contains(verb);
    }
}
