package dev.inlay.controlplane.dashboard.trace;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inlay.dashboard.internal.trace.Span;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import zipkin2.codec.SpanBytesDecoder;

/**
 * Reads the JSON format of Zipkin's API, version 2: {@code POST /api/v2/spans}. Zipkin's decoder gets one span at a time, because it
 * reads no lists of traces, and rejects a whole list for a null.
 */
final class ZipkinSpans {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> KINDS = List.of("CLIENT", "SERVER", "PRODUCER", "CONSUMER");

    /** @throws IOException if the content is not a list of spans */
    List<Span> read(byte[] content) throws IOException {
        return read(content, 1);
    }

    /** Reads a list of traces, each a list of spans. */
    List<Span> readTraces(byte[] content) throws IOException {
        return read(content, 2);
    }

    private static List<Span> read(byte[] content, int depth) throws IOException {
        List<Span> spans = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(content)) {
            parser.nextToken();
            readList(parser, depth, spans);
        }
        return spans;
    }

    private static void readList(JsonParser parser, int depth, List<Span> spans) throws IOException {
        if (!parser.isExpectedStartArrayToken()) {
            throw new IOException("the content is not a list of spans");
        }
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (depth > 1) {
                readList(parser, depth - 1, spans);
            } else {
                ObjectNode document = JSON.readValue(parser, ObjectNode.class);
                if (document != null && document.hasNonNull("traceId") && document.hasNonNull("id")) {
                    spans.add(span(document));
                }
            }
        }
    }

    private static Span span(ObjectNode document) throws IOException {
        // The decoder would shorten the trace id and put names in lower case. Both must match logs, app ids and spans
        // of OTLP.
        String traceId = document.path("traceId").asText();
        String service = document.path("localEndpoint").path("serviceName").asText("");
        String name = document.path("name").asText("");
        zipkin2.Span span;
        try {
            span = SpanBytesDecoder.JSON_V2.decodeOne(JSON.writeValueAsBytes(conforming(document)));
        } catch (IllegalArgumentException e) {
            throw new IOException("a span is invalid: " + e.getMessage(), e);
        }
        return new Span(
                "",
                traceId,
                span.id(),
                span.parentId(),
                Boolean.TRUE.equals(span.shared()),
                span.kind() == null
                        ? Span.Kind.INTERNAL
                        : Span.Kind.valueOf(span.kind().name()),
                service,
                name,
                span.timestampAsLong(),
                span.durationAsLong(),
                span.tags().containsKey("error") || Span.hasServerError(span.tags()),
                span.tags());
    }

    /** Corrects the harmless deviations of reporters that the decoder rejects, and drops what the dashboard does not show. */
    private static ObjectNode conforming(ObjectNode document) {
        ObjectNode span = JSON.createObjectNode();
        for (String field : List.of("traceId", "id", "parentId")) {
            String id = document.path(field).asText("");
            span.put(field, id.isEmpty() ? null : id.toLowerCase(Locale.ROOT));
        }
        for (String field : List.of("timestamp", "duration")) {
            JsonNode micros = document.get(field);
            span.set(field, micros != null && micros.isNumber() ? span.numberNode(micros.asLong()) : micros);
        }
        String kind = document.path("kind").asText("").toUpperCase(Locale.ROOT);
        span.put("kind", KINDS.contains(kind) ? kind : null);
        span.put("shared", document.path("shared").asBoolean());
        ObjectNode tags = span.putObject("tags");
        for (var tag : document.path("tags").properties()) {
            if (!tag.getValue().isNull()) {
                tags.put(tag.getKey(), tag.getValue().asText());
            }
        }
        return span;
    }
}
