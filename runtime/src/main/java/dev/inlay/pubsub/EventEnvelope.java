package dev.inlay.pubsub;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.JsonText;
import dev.inlay.message.MessageHeaders;
import dev.inlay.message.RandomIds;
import dev.inlay.telemetry.TraceHeaders;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of a {@link CloudEvent} with the attributes that Dapr adds. Fields are kept as JSON text, so numbers keep all their
 * digits. Not thread-safe.
 *
 * @see <a href="https://github.com/cloudevents/spec/blob/v1.0.2/cloudevents/formats/json-format.md">JSON format</a>
 */
final class EventEnvelope {

    static final String CONTENT_TYPE = "application/cloudevents+json";
    static final String TTL = "ttlInSeconds";
    static final String RAW_PAYLOAD = "rawPayload";
    static final String TRACE_PARENT = "traceparent";
    static final String TRACE_STATE = "tracestate";

    private static final String TRACE_ID = "traceid";
    private static final String EXPIRATION = "expiration";
    private static final String SOURCE = "source";
    private static final String DEFAULT_SOURCE = "Dapr";
    private static final String TYPE = "type";
    private static final String DEFAULT_TYPE = "com.dapr.event.sent";
    private static final String BINARY = "application/octet-stream";
    private static final String PROTOBUF_EVENT = "application/cloudevents+protobuf";
    private static final String DATA_CONTENT_TYPE = "datacontenttype";
    private static final Set<String> MESSAGE_FIELDS =
            Set.of("id", SOURCE, TYPE, "specversion", DATA_CONTENT_TYPE, "data", "data_base64");

    /** The prefix of attributes in the metadata of a message that has nothing but the data of its event. */
    private static final String ATTRIBUTE = "ce_";

    /** The attributes that {@link CloudEvent} has as components. */
    private static final Set<String> NAMED_ATTRIBUTES =
            Set.of("id", SOURCE, TYPE, "time", "subject", "data", "data_base64", "specversion");

    private static final JsonCodec JSON = JsonCodec.standard();

    private static volatile FormattedSecond latestSecond = FormattedSecond.of(Instant.EPOCH);

    private final Map<String, byte[]> fields;

    private record FormattedSecond(long epochSecond, String text) {

        static FormattedSecond of(Instant time) {
            return new FormattedSecond(
                    time.getEpochSecond(), time.truncatedTo(ChronoUnit.SECONDS).toString());
        }
    }

    private EventEnvelope(Map<String, byte[]> fields) {
        this.fields = fields;
    }

    /**
     * The event for a request. One that is a CloudEvent already keeps its attributes.
     *
     * @param source the app id of the publisher
     * @param trace the headers of the current trace
     * @throws CodecException if the request says that it is a CloudEvent and is not
     */
    static EventEnvelope of(PublishRequest request, String source, MessageHeaders trace, Instant now) {
        EventEnvelope event = hasType(request.contentType(), CONTENT_TYPE)
                ? new EventEnvelope(JsonText.fields(request.data()))
                : wrapped(request, source);
        if (MessageIds.isEmpty(event.fields.get("id"))) {
            event.set("id", RandomIds.uuid());
        }
        event.setDefault("time", second(now));
        event.setDefault(SOURCE, DEFAULT_SOURCE);
        event.setDefault(TYPE, DEFAULT_TYPE);
        event.setDefault("specversion", "1.0");
        event.setTrace(trace);
        event.set("topic", request.topic());
        event.set("pubsubname", request.pubsub());
        return event;
    }

    private static EventEnvelope wrapped(PublishRequest request, String source) {
        Map<String, String> overrides = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        overrides.putAll(request.metadata());
        EventEnvelope event = new EventEnvelope(new LinkedHashMap<>());
        event.set("id", overrides.getOrDefault("cloudevent.id", RandomIds.uuid()));
        event.set(SOURCE, overrides.getOrDefault("cloudevent.source", source));
        event.set(TYPE, overrides.getOrDefault("cloudevent.type", DEFAULT_TYPE));
        String subject = overrides.getOrDefault("cloudevent.subject", "");
        if (!subject.isEmpty()) {
            event.set("subject", subject);
        }
        String trace = overrides.getOrDefault("cloudevent.traceparent", overrides.get("cloudevent.traceid"));
        if (trace != null) {
            event.set(TRACE_ID, trace);
            event.set(TRACE_PARENT, trace);
        }
        String state = overrides.get("cloudevent.tracestate");
        if (state != null) {
            event.set(TRACE_STATE, state);
        }
        String contentType = request.contentType().isEmpty() ? "text/plain" : request.contentType();
        event.set(DATA_CONTENT_TYPE, contentType);
        event.setData(request.data(), contentType);
        request.attributes().forEach(event::set);
        return event;
    }

    /**
     * The event in a message.
     *
     * @param isRaw whether the publisher has sent bytes without an event
     * @throws CodecException if there is none
     */
    static EventEnvelope received(BrokerMessage message, String pubsub, boolean isRaw) {
        EventEnvelope event = isRaw
                ? ofRawPayload(message, pubsub)
                : isBinary(message) ? ofAttributes(message) : new EventEnvelope(JsonText.fields(message.data()));
        event.continueTrace(message.metadata());
        return event;
    }

    /** Whether the message has the data only, and the attributes of the event in its metadata. */
    static boolean isBinary(BrokerMessage message) {
        return hasType(message.metadata().getOrDefault("content-type", ""), BINARY);
    }

    private static EventEnvelope ofRawPayload(BrokerMessage message, String pubsub) {
        EventEnvelope event = new EventEnvelope(new LinkedHashMap<>());
        event.set("id", Objects.requireNonNullElseGet(MessageIds.of(message), RandomIds::uuid));
        event.set("specversion", "1.0");
        event.set(DATA_CONTENT_TYPE, BINARY);
        event.set(SOURCE, DEFAULT_SOURCE);
        event.set(TYPE, DEFAULT_TYPE);
        event.set("topic", message.topic());
        event.set("pubsubname", pubsub);
        event.setData(message.data(), BINARY);
        return event;
    }

    private static EventEnvelope ofAttributes(BrokerMessage message) {
        EventEnvelope event = new EventEnvelope(new LinkedHashMap<>());
        message.metadata().forEach((name, value) -> {
            String attribute = name.toLowerCase(Locale.ROOT);
            if (attribute.startsWith(ATTRIBUTE)) {
                event.set(attribute.substring(ATTRIBUTE.length()), value);
            }
        });
        event.set(DATA_CONTENT_TYPE, BINARY);
        event.setData(message.data(), BINARY);
        return event;
    }

    /** Takes the trace from the metadata of the message if the event has none. */
    private void continueTrace(Map<String, String> metadata) {
        String parent = metadata.getOrDefault(TRACE_PARENT, metadata.get(TRACE_ID));
        if (parent != null && !fields.containsKey(TRACE_PARENT) && !fields.containsKey(TRACE_ID)) {
            set(TRACE_ID, parent);
            set(TRACE_PARENT, parent);
        }
        String state = metadata.get(TRACE_STATE);
        if (state != null) {
            setDefault(TRACE_STATE, state);
        }
    }

    private void setData(byte[] data, String contentType) {
        if (hasType(contentType, BINARY) || hasType(contentType, PROTOBUF_EVENT)) {
            set("data_base64", Base64.getEncoder().encodeToString(data));
            return;
        }
        try {
            if (hasType(contentType, "application/json")) {
                fields.put("data", JsonText.compact(data));
                return;
            }
        } catch (CodecException notJson) {
            // Dapr publishes it as text.
        }
        set("data", new String(data, StandardCharsets.UTF_8));
    }

    private static boolean hasType(String contentType, String expected) {
        if (contentType.equals(expected)) {
            return true;
        }
        int end = contentType.indexOf(';');
        return (end < 0 ? contentType : contentType.substring(0, end))
                .strip()
                .toLowerCase(Locale.ROOT)
                .equals(expected);
    }

    private void setTrace(MessageHeaders trace) {
        String parent = TraceHeaders.traceParent(trace);
        setDefault(TRACE_ID, parent);
        setDefault(TRACE_PARENT, parent);
        String state = trace.first(TRACE_STATE);
        setDefault(TRACE_STATE, state == null ? "" : state);
    }

    /**
     * Whether metadata say that messages are bytes without an event.
     *
     * @throws IllegalArgumentException if the value is neither true nor false
     */
    static boolean isRaw(Map<String, String> metadata) {
        String value = metadata.getOrDefault(RAW_PAYLOAD, "");
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "true", "t", "1" -> true;
            case "false", "f", "0", "" -> false;
            default ->
                throw new IllegalArgumentException(
                        RAW_PAYLOAD + " value must be a valid boolean: actual is '" + value + "'");
        };
    }

    /** Adds the trace to the metadata of a message that has no CloudEvent; {@link #received} reads it there. */
    static void addTrace(MessageHeaders trace, Map<String, String> metadata) {
        String parent = TraceHeaders.traceParent(trace);
        metadata.put(TRACE_ID, parent);
        metadata.put(TRACE_PARENT, parent);
        String state = trace.first(TRACE_STATE);
        if (state != null) {
            metadata.put(TRACE_STATE, state);
        }
    }

    private void set(String name, String value) {
        fields.put(name, JsonText.string(value));
    }

    private void setDefault(String name, String value) {
        if (!fields.containsKey(name)) {
            set(name, value);
        }
    }

    void expireAt(Instant time) {
        set(EXPIRATION, second(time));
    }

    /** A time without its fraction. Many events have the same, and to format it takes as long as several other attributes. */
    private static String second(Instant time) {
        FormattedSecond latest = latestSecond;
        if (latest.epochSecond() != time.getEpochSecond()) {
            latest = FormattedSecond.of(time);
            latestSecond = latest;
        }
        return latest.text();
    }

    boolean isExpired(Instant now) {
        Instant expiration = time(EXPIRATION);
        return expiration != null && expiration.isBefore(now);
    }

    /** A field that is a time; null if it is absent or something else. */
    private @Nullable Instant time(String name) {
        String text = textOrEmpty(name);
        try {
            return text.isEmpty() ? null : Instant.parse(text);
        } catch (DateTimeParseException notATime) {
            return null;
        }
    }

    /** A field that is text; null if it is absent or something else. */
    @Nullable
    String text(String name) {
        byte[] value = fields.get(name);
        return value != null && value[0] == '"' ? JsonText.text(value) : null;
    }

    /** The data as bytes: text and binary data without quotes, other values as JSON. */
    byte[] data() {
        String base64 = text("data_base64");
        if (base64 != null) {
            return Base64.getDecoder().decode(base64);
        }
        String text = hasType(textOrEmpty(DATA_CONTENT_TYPE), "application/json") ? null : text("data");
        return text == null ? fields.getOrDefault("data", new byte[0]) : text.getBytes(StandardCharsets.UTF_8);
    }

    /** A field that is text; empty if it is absent or something else. */
    String textOrEmpty(String name) {
        String text = text(name);
        return text == null ? "" : text;
    }

    /** The headers that continue the publisher's trace. */
    MessageHeaders trace() {
        String parent = text(TRACE_PARENT);
        String id = parent == null || parent.isEmpty() ? text(TRACE_ID) : parent;
        return id == null || id.isEmpty() ? MessageHeaders.empty() : MessageHeaders.of(TRACE_PARENT, id);
    }

    /**
     * The event for a subscriber.
     *
     * @param dataType bytes and text are not converted
     * @throws CodecException if the data cannot be read as this type
     */
    CloudEvent<?> toEvent(Type dataType, JsonCodec json) {
        Map<String, Object> extensions = new LinkedHashMap<>();
        fields.forEach((name, value) -> {
            Object plain = NAMED_ATTRIBUTES.contains(name) ? null : JSON.decode(value, Object.class);
            if (plain != null) {
                extensions.put(name, plain);
            }
        });
        return new CloudEvent<>(
                id(),
                textOrEmpty(SOURCE),
                textOrEmpty(TYPE),
                time("time"),
                text("subject"),
                data(dataType, json),
                extensions);
    }

    /** Empty if there is none. Some publishers use numbers. */
    private String id() {
        byte[] id = fields.get("id");
        if (id == null || MessageIds.isEmpty(id)) {
            return "";
        }
        return id[0] == '"' ? JsonText.text(id) : new String(id, StandardCharsets.UTF_8);
    }

    private @Nullable Object data(Type type, JsonCodec json) {
        byte[] data = data();
        if (type == byte[].class) {
            return data;
        } else if (data.length == 0) {
            return null;
        }
        boolean isJsonText = data[0] == '"' && hasType(textOrEmpty("datacontenttype"), "application/json");
        return type == String.class && !isJsonText ? new String(data, StandardCharsets.UTF_8) : json.decode(data, type);
    }

    byte[] toJson() {
        return JsonText.object(fields);
    }

    /** The attributes for which messages of gRPC have no field of their own, as JSON. */
    byte[] extensions() {
        Map<String, byte[]> extensions = new LinkedHashMap<>(fields);
        extensions.keySet().removeAll(MESSAGE_FIELDS);
        return JsonText.object(extensions);
    }
}
