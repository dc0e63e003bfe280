package dev.inlay.component.http.internal;

import static dev.inlay.binding.BindingException.invalidRequest;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.internal.support.ContentType;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import reactor.netty.http.client.HttpClientResponse;

/** Converts the metadata of a request to headers, and a response to metadata. */
final class HttpMetadata {

    private static final String JSON = "application/json; charset=utf-8";
    private static final Pattern NAME = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\t]]");
    private static final Pattern FIRST_LETTER = Pattern.compile("(?<=^|-)[a-z]");
    private static final List<String> TRACE_CONTEXT = List.of("traceparent", "tracestate", "baggage");

    /** They choose the server, or say where a message ends. */
    private static final Set<String> OF_THE_CONNECTION =
            Set.of("host", "content-length", "transfer-encoding", "trailer", "te", "connection", "upgrade", "expect");

    private HttpMetadata() {}

    /** @param credentials the headers of the manifest */
    static Map<String, String> headers(Map<String, String> metadata, Map<String, String> credentials, boolean hasBody) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.put("Accept", JSON);
        if (hasBody) {
            headers.put("Content-Type", JSON);
        }
        credentials.forEach((name, value) -> put(headers, name, value));
        metadata.forEach((name, value) -> {
            if (!name.isEmpty() && name.charAt(0) >= 'A' && name.charAt(0) <= 'Z') {
                put(headers, name, value);
            }
        });
        for (String name : TRACE_CONTEXT) {
            String value = metadata.getOrDefault(name, "");
            if (!value.isEmpty()) {
                put(headers, name, value);
            }
        }
        return headers;
    }

    static boolean isHeader(String name, String value) {
        return NAME.matcher(name).matches() && !CONTROL.matcher(value).find();
    }

    private static void put(Map<String, String> headers, String name, String value) {
        if (!isHeader(name, value)) {
            throw invalidRequest("the metadata '" + CONTROL.matcher(name).replaceAll(" ") + "' is not a valid header"
                    + " (expected: letters, digits and - in its name, and no line break in its value)");
        }
        if (!OF_THE_CONNECTION.contains(name.toLowerCase(Locale.ROOT))) {
            // Netty writes the low byte of each character.
            headers.put(name, new String(value.strip().getBytes(UTF_8), ISO_8859_1));
        }
    }

    /** The status, and the headers with Go's spelling of their names, as {@code Content-Type}. */
    static Map<String, String> of(HttpClientResponse response) {
        Map<String, String> metadata = new HashMap<>();
        for (Map.Entry<String, String> header : response.responseHeaders()) {
            String name = FIRST_LETTER
                    .matcher(header.getKey().toLowerCase(Locale.ROOT))
                    .replaceAll(letter -> letter.group().toUpperCase(Locale.ROOT));
            // What is not UTF-8 stays ISO-8859-1, as servlet containers write it.
            String value = Objects.requireNonNullElse(
                    ContentType.TEXT.asUtf8(header.getValue().getBytes(ISO_8859_1)), header.getValue());
            metadata.merge(name, value, (first, second) -> first + ", " + second);
        }
        metadata.remove("Transfer-Encoding");
        metadata.put("statusCode", Integer.toString(response.status().code()));
        metadata.put("status", response.status().toString());
        return metadata;
    }
}
