package dev.inlay.internal.endpoint;

import java.util.ArrayList;
import java.util.List;

/**
 * A route of the API.
 *
 * @param name its name in logs, as {@code GetState}
 * @param verbs the HTTP verbs
 * @param version the first part of its path, as {@code v1.0}
 * @param path the rest of its path; <code>{name}</code> matches one segment, and {@code *} at the end matches the
 *     remainder
 * @param parameters the names of the path parameters, including {@code *}
 * @param kind how the route is treated
 * @param endpoint handles its calls
 */
public record Route(
        String name,
        List<String> verbs,
        String version,
        String path,
        List<String> parameters,
        Kind kind,
        Endpoint endpoint) {

    /** The name of the parameter for the remainder of a path. */
    static final String REMAINDER = "*";

    /** How a route is treated. */
    public enum Kind {
        NORMAL,
        /** Always enabled, and needs no token. */
        HEALTH_CHECK,
        /** Can name another application, and then acts on the workflows of that one. */
        CROSS_APPLICATION
    }

    /** Creates a route from its verbs, separated by spaces, and its whole path. */
    public static Route of(String name, String verbs, String pattern, Endpoint endpoint) {
        return of(name, verbs, pattern, Kind.NORMAL, endpoint);
    }

    static Route of(String name, String verbs, String pattern, Kind kind, Endpoint endpoint) {
        int slash = pattern.indexOf('/');
        List<String> parameters = new ArrayList<>();
        for (String segment : pattern.split("/")) {
            if (segment.equals(REMAINDER)) {
                parameters.add(REMAINDER);
            } else if (isParameter(segment)) {
                parameters.add(segment.substring(1, segment.length() - 1));
            }
        }
        return new Route(
                name,
                List.of(verbs.split(" ")),
                pattern.substring(0, slash),
                pattern.substring(slash + 1),
                List.copyOf(parameters),
                kind,
                endpoint);
    }

    static boolean isParameter(String segment) {
        return segment.startsWith("{");
    }

    Route withEndpoint(Endpoint other) {
        return new Route(name, verbs, version, path, parameters, kind, other);
    }

    /** The whole path, as {@code v1.0/state/{storeName}/{key}}. */
    public String pattern() {
        return version + "/" + path;
    }
}
