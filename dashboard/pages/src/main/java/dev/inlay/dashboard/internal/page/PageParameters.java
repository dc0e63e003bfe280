package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A request of a viewer: placeholders of the path, and the query or a submitted form. The first value of a parameter
 * counts.
 */
record PageParameters(Viewer viewer, Map<String, String> values) {

    private static final int MAX_PARAMETERS = 1024;
    private static final Pattern SEPARATOR = Pattern.compile("&");

    static PageParameters of(Viewer viewer, Map<String, String> placeholders, String uri) {
        Map<String, String> values = ofQuery(uri);
        placeholders.forEach((name, value) -> values.put(name, decodeValue(value.replace("+", "%2B"))));
        return new PageParameters(viewer, values);
    }

    /** The parameters of a submitted form. */
    static Map<String, String> ofForm(byte[] body) {
        return decode(new String(body, StandardCharsets.UTF_8));
    }

    /** The parameters of the query of an address. */
    static Map<String, String> ofQuery(String uri) {
        int mark = uri.indexOf('?');
        return decode(mark < 0 ? "" : uri.substring(mark + 1));
    }

    /** @throws IllegalArgumentException if a percent sign has no two digits */
    private static Map<String, String> decode(String query) {
        Map<String, String> values = new HashMap<>();
        SEPARATOR
                .splitAsStream(query)
                .limit(MAX_PARAMETERS)
                .filter(each -> !each.isEmpty())
                .forEach(parameter -> {
                    String[] parts = parameter.split("=", 2);
                    values.putIfAbsent(decodeValue(parts[0]), parts.length == 2 ? decodeValue(parts[1]) : "");
                });
        return values;
    }

    static String decodeValue(String encoded) {
        return URLDecoder.decode(encoded, StandardCharsets.UTF_8);
    }

    /** The value without surrounding white space; empty if the parameter is missing. */
    String text(String name) {
        return raw(name).strip();
    }

    /** The value as it is; empty if the parameter is missing. */
    String raw(String name) {
        return values.getOrDefault(name, "");
    }

    /** Whether the parameter {@code text} is a part of this text, whatever their case. */
    boolean searchesIn(String whole) {
        return whole.toLowerCase(Locale.ROOT).contains(text("text").toLowerCase(Locale.ROOT));
    }

    boolean asksForJson() {
        return text("format").equals("json");
    }

    /**
     * Whether a page may list the keys of a state store. That can read all keys, including those of all workflows, so the viewer has to ask
     * for it, except for an application of {@code inlay run}.
     */
    boolean mayListKeysOf(Instance instance) {
        return isSet("list") || isSet("prefix") || asksForJson() || instance.process() != null;
    }

    boolean isSet(String name) {
        return !text(name).isEmpty();
    }

    /** The value as a whole number; 0 if it is missing or not one. */
    long number(String name) {
        String text = text(name);
        return text.matches("\\d{1,12}") ? Long.parseLong(text) : 0;
    }
}
