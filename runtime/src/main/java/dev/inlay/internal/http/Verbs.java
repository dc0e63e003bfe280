package dev.inlay.internal.http;

import java.util.Set;

/** What servers expect of the verbs of HTTP. */
public final class Verbs {

    private static final Set<String> USUALLY_EMPTY = Set.of("GET", "HEAD", "DELETE");

    private Verbs() {}

    /** Many servers do not expect a chunked body with such a verb, and daprd announces no length for an empty body. */
    public static boolean isUsuallyEmpty(String verb) {
        return USUALLY_EMPTY.contains(verb);
    }
}
