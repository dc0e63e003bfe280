package dev.inlay.dashboard.internal.page;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Creates addresses of pages. */
final class Links {

    private Links() {}

    /** @param parameters names and values in turns */
    static String to(String path, String... parameters) {
        QueryBuilder link = new QueryBuilder(path);
        for (int i = 0; i < parameters.length; i += 2) {
            link.addParam(parameters[i], parameters[i + 1]);
        }
        return link.toString();
    }

    /**
     * The root of the dashboard as seen from one of its paths. With links that are relative, the dashboard need not know the context
     * path, nor what a proxy adds or removes.
     */
    static String relativeRoot(String path) {
        int folders = (int) path.chars().filter(character -> character == '/').count() - 1;
        return folders <= 0 ? "." : ".." + "/..".repeat(folders - 1);
    }

    /** Encodes a part of a path. */
    static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Encodes a segment of a route, and refuses one that would lead to another route. */
    static String segment(String text) {
        if (text.isEmpty() || text.equals(".") || text.equals("..")) {
            throw new IllegalArgumentException("The id or name is missing (expected: a text other than . and ..).");
        }
        return encode(text);
    }
}
