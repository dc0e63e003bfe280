package dev.inlay.internal.message;

import dev.inlay.message.MessageHeaders;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts headers into a map with case-insensitive names, for assertions. */
public final class HeaderFields {

    private HeaderFields() {}

    public static Map<String, List<String>> of(MessageHeaders headers) {
        Map<String, List<String>> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.forEach(fields::put);
        return fields;
    }
}
