package dev.inlay.dashboard.internal.trace;

import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A span.
 *
 * @param namespace the Kubernetes namespace that has sent it; empty on a developer's machine
 * @param traceId in lower-case hexadecimal digits
 * @param id in lower-case hexadecimal digits
 * @param parentId null for the first span of a trace
 * @param isShared whether the span has the id of its caller's span, as Zipkin's B3 propagation allows
 * @param service the application that has recorded it
 * @param startMicros microseconds since 1970
 */
public record Span(
        String namespace,
        String traceId,
        String id,
        @Nullable String parentId,
        boolean isShared,
        Kind kind,
        String service,
        String name,
        long startMicros,
        long durationMicros,
        boolean isFailed,
        Map<String, String> attributes) {

    /** The side of a call on which the span was recorded. */
    public enum Kind {
        CLIENT,
        SERVER,
        PRODUCER,
        CONSUMER,
        INTERNAL
    }

    private static final int OBJECTS = 400;
    private static final int ATTRIBUTE = 130;

    /** Whether the attributes name an HTTP status of 5xx. Spring marks such a span as an error only if it has seen an exception. */
    public static boolean hasServerError(Map<String, String> attributes) {
        return Stream.of("http.response.status_code", "http.status_code", "status")
                .anyMatch(name -> attributes.getOrDefault(name, "").matches("5\\d\\d"));
    }

    /** About how many bytes of memory the span takes. */
    int size() {
        int size = OBJECTS + service.length() + name.length();
        for (Map.Entry<String, String> attribute : attributes.entrySet()) {
            size += ATTRIBUTE
                    + attribute.getKey().length()
                    + attribute.getValue().length();
        }
        return size;
    }

    public Span in(String sender) {
        return new Span(
                sender,
                traceId,
                id,
                parentId,
                isShared,
                kind,
                service,
                name,
                startMicros,
                durationMicros,
                isFailed,
                attributes);
    }

    long endMicros() {
        return startMicros + durationMicros;
    }
}
