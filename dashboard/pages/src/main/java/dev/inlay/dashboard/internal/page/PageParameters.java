package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.viewer.Viewer;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A request of a viewer: placeholders of the path, and the query or a submitted form. The first value of a parameter
 * counts.
 */
record PageParameters(Viewer viewer, Map<String, String> values) {

    private static final int MAX_PARAMETERS = 1024;

    static PageParameters of(Viewer viewer, Map<String, String> placeholders, String uri) {
        Map<String, String> values = ofQuery(uri);
        placeholders.forEach(
                (name, value) -> values.put(name, QueryStringDecoder.decodeComponent(value.replace("+", "%2B"))));
        return new PageParameters(viewer, values);
    }

    /** The parameters of a submitted form. */
    static Map<String, String> ofForm(byte[] body) {
        String form = new String(body, StandardCharsets.UTF_8);
        return decode(new QueryStringDecoder(form, StandardCharsets.UTF_8, false));
    }

    /** The parameters of the query of an address. */
    static Map<String, String> ofQuery(String uri) {
        // Thymeleaf does not encode a semicolon in a link, so it must not separate parameters.
        return decode(new QueryStringDecoder(uri, StandardCharsets.UTF_8, true, MAX_PARAMETERS, true));
    }

    private static Map<String, String> decode(QueryStringDecoder decoder) {
        Map<String, String> values = new HashMap<>();
        for (Map.Entry<String, List<String>> parameter : decoder.parameters().entrySet()) {
            values.put(parameter.getKey(), parameter.getValue().get(0));
        }
        return values;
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
