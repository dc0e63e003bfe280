package dev.inlay.controlplane.dashboard.trace;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.inlay.dashboard.internal.trace.Span;
import dev.inlay.protocol.otlp.Attribute;
import dev.inlay.protocol.otlp.OtlpSpan;
import dev.inlay.protocol.otlp.ResourceSpans;
import dev.inlay.protocol.otlp.TraceRequest;
import dev.inlay.protocol.otlp.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the requests of OpenTelemetry's exporters: {@code POST /v1/traces} with protobuf or JSON. */
final class OtlpSpans {

    private static final String SERVICE = "service.name";
    private static final String ERROR = "error";
    private static final int ERROR_STATUS = 2;
    private static final int MAX_ID = 16;
    private static final long NANOS_PER_MICRO = 1000;
    private static final List<Span.Kind> KINDS = List.of(
            Span.Kind.INTERNAL,
            Span.Kind.INTERNAL,
            Span.Kind.SERVER,
            Span.Kind.CLIENT,
            Span.Kind.PRODUCER,
            Span.Kind.CONSUMER);

    private OtlpSpans() {}

    /** @throws InvalidProtocolBufferException if the content is not such a request */
    static List<Span> read(byte[] content, boolean isJson) throws InvalidProtocolBufferException {
        TraceRequest.Builder request = TraceRequest.newBuilder();
        if (isJson) {
            JsonFormat.parser().ignoringUnknownFields().merge(new String(content, StandardCharsets.UTF_8), request);
        } else {
            request.mergeFrom(content);
        }
        List<Span> spans = new ArrayList<>();
        for (ResourceSpans resource : request.getResourceSpansList()) {
            String service =
                    attributes(resource.getResource().getAttributesList()).getOrDefault(SERVICE, "");
            resource.getScopeSpansList()
                    .forEach(scope -> scope.getSpansList().forEach(span -> spans.add(span(service, span))));
        }
        return spans;
    }

    private static Span span(String service, OtlpSpan span) {
        Map<String, String> attributes = attributes(span.getAttributesList());
        if (!span.getStatus().getMessage().isEmpty()) {
            attributes.putIfAbsent(ERROR, span.getStatus().getMessage());
        }
        long start = span.getStartTimeUnixNano() / NANOS_PER_MICRO;
        boolean isKnown = span.getKind() >= 0 && span.getKind() < KINDS.size();
        return new Span(
                "",
                id(span.getTraceId()),
                id(span.getSpanId()),
                span.getParentSpanId().isEmpty() ? null : id(span.getParentSpanId()),
                false,
                isKnown ? KINDS.get(span.getKind()) : Span.Kind.INTERNAL,
                service,
                span.getName(),
                start,
                Math.max(0, span.getEndTimeUnixNano() / NANOS_PER_MICRO - start),
                span.getStatus().getCode() == ERROR_STATUS || Span.hasServerError(attributes),
                attributes);
    }

    /**
     * In JSON, ids are hexadecimal, against the rules of protobuf, which has read them as base64 here. Nothing is lost: the
     * same text comes back.
     */
    private static String id(ByteString bytes) {
        byte[] id = bytes.toByteArray();
        return id.length == MAX_ID || id.length == MAX_ID / 2
                ? HexFormat.of().formatHex(id)
                : Base64.getEncoder().encodeToString(id);
    }

    private static Map<String, String> attributes(List<Attribute> attributes) {
        Map<String, String> texts = new LinkedHashMap<>();
        attributes.forEach(attribute -> texts.put(attribute.getKey(), text(attribute.getValue())));
        return texts;
    }

    private static String text(Value value) {
        return switch (value.getValueCase()) {
            case STRING_VALUE -> value.getStringValue();
            case BOOL_VALUE -> Boolean.toString(value.getBoolValue());
            case INT_VALUE -> Long.toString(value.getIntValue());
            case DOUBLE_VALUE -> Double.toString(value.getDoubleValue());
            case ARRAY_VALUE ->
                value.getArrayValue().getValuesList().stream()
                        .map(OtlpSpans::text)
                        .collect(Collectors.joining(", "));
            case VALUE_NOT_SET -> "";
        };
    }
}
