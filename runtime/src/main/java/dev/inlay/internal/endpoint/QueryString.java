package dev.inlay.internal.endpoint;

import dev.inlay.internal.support.PercentEncoding;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads encoded query strings. If a name has several values, the first is used, as in Dapr. */
public final class QueryString {

    private static final String METADATA = "metadata.";

    /** Receives each decoded name and value. Returns false to stop. */
    private interface Visitor {
        boolean visit(String name, String value);
    }

    private QueryString() {}

    /** The value of a name; null if it is absent. */
    static @Nullable String first(String query, String name) {
        if (query.isEmpty()) {
            return null;
        }
        String[] found = new String[1];
        forEach(query, (each, value) -> {
            if (each.equals(name)) {
                found[0] = value;
                return false;
            }
            return true;
        });
        return found[0];
    }

    /** All values of a name, in their order. */
    public static List<String> all(String query, String name) {
        List<String> values = new ArrayList<>();
        forEach(query, (each, value) -> {
            if (each.equals(name)) {
                values.add(value);
            }
            return true;
        });
        return values;
    }

    /** The values of {@code metadata.<name>}, by name. */
    static Map<String, String> metadata(String query) {
        if (query.isEmpty()) {
            return Map.of();
        }
        Map<String, String> metadata = new HashMap<>();
        forEach(query, (name, value) -> {
            if (name.startsWith(METADATA)) {
                metadata.putIfAbsent(name.substring(METADATA.length()), value);
            }
            return true;
        });
        return metadata;
    }

    private static void forEach(String query, Visitor visitor) {
        int start = 0;
        while (start < query.length()) {
            int end = query.indexOf('&', start);
            end = end < 0 ? query.length() : end;
            int equals = query.indexOf('=', start);
            boolean hasValue = equals >= 0 && equals < end;
            String name = decode(query.substring(start, hasValue ? equals : end));
            String value = hasValue ? decode(query.substring(equals + 1, end)) : "";
            if (end > start && !visitor.visit(name, value)) {
                return;
            }
            start = end + 1;
        }
    }

    private static String decode(String text) {
        return PercentEncoding.decodeQuery(text, StandardCharsets.ISO_8859_1);
    }
}
