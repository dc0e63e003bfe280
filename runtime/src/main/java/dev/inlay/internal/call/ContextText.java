package dev.inlay.internal.call;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Named values as one line of ASCII, in the encoding of an HTML form. Events, reminders and workflows store their context so. */
public final class ContextText {

    /** The extension attribute of a CloudEvent that has the text. */
    public static final String ATTRIBUTE = "inlaycontext";

    private ContextText() {}

    public static String write(Map<String, ?> values) {
        return values.isEmpty()
                ? ""
                : values.entrySet().stream()
                        .map(each -> URLEncoder.encode(each.getKey(), StandardCharsets.UTF_8) + "="
                                + URLEncoder.encode(String.valueOf(each.getValue()), StandardCharsets.UTF_8))
                        .sorted()
                        .collect(Collectors.joining("&"));
    }

    /** @throws IllegalArgumentException if the text is malformed */
    public static Map<String, String> read(String text) {
        if (text.isEmpty()) {
            return Map.of();
        }
        Map<String, String> values = new HashMap<>();
        for (String pair : text.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException("the stored context is malformed (expected: name=value&name=value)");
            }
            values.put(
                    URLDecoder.decode(parts[0], StandardCharsets.UTF_8),
                    URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        return values;
    }
}
