package dev.inlay.internal.event;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The binary content mode of CloudEvents: a message has only the data of its event, and the attributes are in its headers.
 *
 * @see <a href="https://github.com/cloudevents/spec/tree/v1.0.2/cloudevents/bindings">Protocol bindings</a>
 */
public final class BinaryMode {

    /** Those of Kafka, HTTP and AMQP, which has two. */
    private static final List<String> PREFIXES = List.of("ce_", "ce-", "cloudEvents_", "cloudEvents:");

    private BinaryMode() {}

    /** The attribute that a header stands for; null if it is another header. */
    public static @Nullable String attribute(String header) {
        if (!header.regionMatches(true, 0, "c", 0, 1)) {
            return null;
        }
        for (String prefix : PREFIXES) {
            if (header.regionMatches(true, 0, prefix, 0, prefix.length())) {
                return header.substring(prefix.length()).toLowerCase(Locale.ROOT);
            }
        }
        return null;
    }

    /** The attributes in these headers, by name. */
    public static Map<String, String> attributes(Map<String, String> headers) {
        Map<String, String> attributes = new TreeMap<>();
        headers.forEach((name, value) -> {
            String attribute = attribute(name);
            if (attribute != null) {
                attributes.put(attribute, value);
            }
        });
        return attributes;
    }

    /** The content type in these headers; empty if there is none. */
    public static String contentType(Map<String, String> headers) {
        String property = "";
        for (Map.Entry<String, String> header : headers.entrySet()) {
            if (header.getKey().equalsIgnoreCase("content-type")) {
                return header.getValue();
            } else if (header.getKey().equalsIgnoreCase("contentType")) {
                property = header.getValue();
            }
        }
        return property;
    }
}
