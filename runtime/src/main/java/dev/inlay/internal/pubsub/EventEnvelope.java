package dev.inlay.internal.pubsub;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.event.BinaryMode;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.support.ContentType;
import dev.inlay.internal.support.EventMetadata;
import dev.inlay.internal.telemetry.TraceHeaders;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.PublishRequest;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of a {@link CloudEvent} with the attributes that Dapr adds. Fields are kept as JSON text, so numbers keep all their
 * digits. Not thread-safe.
 *
 * @see <a href="https://github.com/cloudevents/spec/blob/v1.0.2/cloudevents/formats/json-format.md">JSON format</a>
 */
public final class EventEnvelope {

    static final String CONTENT_TYPE = "application/cloudevents+json";
    static final ContentType TYPE_OF_EVENT = ContentType.of(CONTENT_TYPE);
    static final String TRACE_PARENT = "traceparent";
    static final String TRACE_STATE = "tracestate";

    static final String BAGGAGE = "baggage";

    /** Below the limit that servers have for all headers together. */
    private static final Pattern TRACE_VALUE = Pattern.compile("[!-~][ -~]{0,2047}");

    private static final String TRACE_ID = "traceid";
    private static final String EXPIRATION = "expiration";
    private static final String SOURCE = "source";
    private static final String DEFAULT_SOURCE = "Dapr";
    private static final String TYPE = "type";
    private static final String DEFAULT_TYPE = "com.dapr.event.sent";
    private static final String SPEC_VERSION = "specversion";
    private static final String PUBSUB = "pubsubname";
    private static final Set<String> MESSAGE_FIELDS =
            Set.of("id", SOURCE, TYPE, SPEC_VERSION, EventData.CONTENT_TYPE, EventData.DATA, EventData.BASE64);

    /** The attributes that {@link CloudEvent} has as components. */
    private static final Set<String> NAMED_ATTRIBUTES =
            Set.of("id", SOURCE, TYPE, "time", "subject", "data", "data_base64", "specversion");

    private static final JsonCodec JSON = JsonCodec.standard();

    private static volatile FormattedSecond latestSecond = FormattedSecond.of(Instant.EPOCH);

    private final Map<String, byte[]> fields;

    /** The fields of the message if it is a JSON object but no event; otherwise null. The whole object is the data then. */
    private @Nullable Map<String, byte[]> plainFields;

    /** Whether the message itself is the JSON that applications get by HTTP. */
    private boolean isMessage;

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
        ContentType type = ContentType.of(request.contentType());
        EventEnvelope event = type.is(TYPE_OF_EVENT) ? ready(request.data(), type) : wrapped(request, source);
        if (MessageIds.isEmpty(event.fields.get("id"))) {
            event.set("id", RandomIds.uuid());
        }
        event.setDefault("time", second(now));
        event.setDefault(SOURCE, DEFAULT_SOURCE);
        event.setDefault(TYPE, DEFAULT_TYPE);
        event.setDefault(SPEC_VERSION, "1.0");
        event.setTrace(trace);
        event.set("topic", request.topic());
        event.set(PUBSUB, request.pubsub());
        return event;
    }

    /** Refuses what no subscriber could read. */
    private static EventEnvelope ready(byte[] json, ContentType type) {
        byte[] utf8 = type.isUtf8(json) ? json : ContentType.TEXT.encode(type.decode(json));
        EventEnvelope event = new EventEnvelope(JsonText.fields(JsonText.document(utf8)));
        if (event.fields.containsKey(EventData.BASE64)) {
            event.data();
        }
        return event;
    }

    /** Adds the attributes of an event to its other fields. Metadata replace them, and empty ones get their defaults. */
    static void addAttributes(CloudEvent<?> ready, Map<String, String> metadata, Map<String, byte[]> fields) {
        EventEnvelope event = new EventEnvelope(fields);
        event.set(SPEC_VERSION, "1.0");
        event.set("id", ready.id());
        event.set(SOURCE, ready.source().isEmpty() ? DEFAULT_SOURCE : ready.source());
        event.set(TYPE, ready.type().isEmpty() ? DEFAULT_TYPE : ready.type());
        if (ready.time() != null) {
            event.set("time", ready.time().toString());
        }
        if (ready.subject() != null) {
            event.set("subject", ready.subject());
        }
        event.override(metadata);
    }

    private static EventEnvelope wrapped(PublishRequest request, String source) {
        EventEnvelope event = new EventEnvelope(new LinkedHashMap<>());
        event.set("id", RandomIds.uuid());
        event.set(SOURCE, source);
        event.set(TYPE, DEFAULT_TYPE);
        event.override(request.metadata());
        String contentType = request.contentType().isEmpty() ? "text/plain" : request.contentType();
        EventData.write(request.data(), contentType, event.fields);
        request.attributes().forEach(event::set);
        return event;
    }

    /** Applies metadata such as {@code cloudevent.type}. */
    private void override(Map<String, String> metadata) {
        if (metadata.isEmpty()) {
            return;
        }
        Map<String, String> overrides = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        overrides.putAll(metadata);
        for (String name : List.of("id", SOURCE, TYPE, TRACE_STATE)) {
            String value = overrides.get("cloudevent." + name);
            if (value != null) {
                set(name, value);
            }
        }
        String subject = overrides.getOrDefault("cloudevent.subject", "");
        if (!subject.isEmpty()) {
            set("subject", subject);
        }
        String trace = overrides.getOrDefault("cloudevent.traceparent", overrides.get("cloudevent.traceid"));
        if (trace != null) {
            set(TRACE_ID, trace);
            set(TRACE_PARENT, trace);
        }
    }

    /**
     * The event in a message.
     *
     * @param isRaw whether the publisher has sent bytes without an event
     * @throws CodecException if there is none
     */
    public static EventEnvelope received(BrokerMessage message, String pubsub, boolean isRaw) {
        EventEnvelope event = isRaw ? ofRawPayload(message, pubsub, ContentType.BYTES) : ofMessage(message, pubsub);
        event.continueTrace(message.metadata());
        return event;
    }

    private static EventEnvelope ofMessage(BrokerMessage message, String pubsub) {
        Map<String, String> attributes = BinaryMode.attributes(message.metadata());
        String contentType = BinaryMode.contentType(message.metadata());
        // Dapr knows the binary mode by this content type alone.
        boolean isBinary = attributes.containsKey(SPEC_VERSION)
                ? !ContentType.of(contentType).is(TYPE_OF_EVENT)
                : ContentType.of(message.metadata().getOrDefault("content-type", ""))
                        .is(ContentType.BYTES);
        if (isBinary && !isOfRuntime(message.data())) {
            return ofAttributes(attributes, contentType, message.data());
        } else if (EventData.isNull(message.data())) {
            // A tombstone of Kafka, which says that its key is deleted.
            return ofRawPayload(message, pubsub, ContentType.JSON);
        }
        Map<String, byte[]> fields = JsonText.fields(message.data());
        boolean isEvent = fields.containsKey(SPEC_VERSION)
                || fields.containsKey(EventData.DATA)
                || fields.containsKey(EventData.BASE64);
        EventEnvelope event = isEvent ? new EventEnvelope(fields) : ofPlainJson(message, pubsub, fields);
        event.isMessage = true;
        return event;
    }

    /** Whether a runtime has written this event. Its publisher may have passed on the headers of another message as metadata. */
    private static boolean isOfRuntime(byte[] data) {
        if (data.length == 0 || data[0] != '{') {
            return false;
        }
        try {
            return JsonText.fields(data).keySet().containsAll(List.of(SPEC_VERSION, PUBSUB));
        } catch (CodecException notJson) {
            return false;
        }
    }

    private static EventEnvelope ofRawPayload(BrokerMessage message, String pubsub, ContentType type) {
        EventEnvelope event = new EventEnvelope(new LinkedHashMap<>());
        event.set("id", Objects.requireNonNullElseGet(MessageIds.of(message), RandomIds::uuid));
        event.set(SPEC_VERSION, "1.0");
        event.set(SOURCE, DEFAULT_SOURCE);
        event.set(TYPE, DEFAULT_TYPE);
        event.set("topic", message.topic());
        event.set(PUBSUB, pubsub);
        EventData.write(message.data(), type.mediaType(), event.fields);
        return event;
    }

    /** Its {@code id} and {@code expiration} are those of an order or a coupon, not those of the event. */
    private static EventEnvelope ofPlainJson(BrokerMessage message, String pubsub, Map<String, byte[]> fields) {
        EventEnvelope event = ofRawPayload(message, pubsub, ContentType.JSON);
        event.plainFields = fields;
        for (String name : List.of(SOURCE, TYPE, TRACE_ID, TRACE_PARENT, TRACE_STATE)) {
            String value = EventData.text(fields, name);
            if (value != null) {
                event.set(name, value);
            }
        }
        return event;
    }

    private static EventEnvelope ofAttributes(Map<String, String> attributes, String contentType, byte[] data) {
        EventEnvelope event = new EventEnvelope(new LinkedHashMap<>());
        attributes.forEach(event::set);
        event.fields.remove(EventData.DATA);
        event.fields.remove(EventData.BASE64);
        String type = attributes.getOrDefault(EventData.CONTENT_TYPE, contentType);
        if (type.isEmpty()) {
            type = (JsonText.isDocument(data) ? ContentType.JSON : ContentType.BYTES).mediaType();
        }
        EventData.write(data, type, event.fields);
        return event;
    }

    /** Whether the message itself is the JSON that applications get by HTTP. */
    boolean isMessage() {
        return isMessage;
    }

    /** Takes the trace from the metadata of the message if the event has none. */
    private void continueTrace(Map<String, String> metadata) {
        String parent = metadata.getOrDefault(TRACE_PARENT, metadata.get(TRACE_ID));
        if (parent != null && !fields.containsKey(TRACE_PARENT) && !fields.containsKey(TRACE_ID)) {
            set(TRACE_ID, parent);
            set(TRACE_PARENT, parent);
        }
        for (String name : List.of(TRACE_STATE, BAGGAGE)) {
            if (metadata.get(name) instanceof String value) {
                setDefault(name, value);
            }
        }
    }

    private void setTrace(MessageHeaders trace) {
        String parent = TraceHeaders.traceParent(trace);
        setDefault(TRACE_ID, parent);
        setDefault(TRACE_PARENT, parent);
        String state = trace.first(TRACE_STATE);
        setDefault(TRACE_STATE, state == null ? "" : state);
        if (trace.first(BAGGAGE) instanceof String baggage) {
            setDefault(BAGGAGE, baggage);
        }
    }

    /**
     * Whether metadata say that messages are bytes without an event.
     *
     * @throws IllegalArgumentException if the value is neither true nor false
     */
    static boolean isRaw(Map<String, String> metadata) {
        String value = metadata.getOrDefault(EventMetadata.RAW_PAYLOAD, "");
        if (meansRaw(value)) {
            return true;
        }
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "false", "f", "0", "" -> false;
            default ->
                throw new IllegalArgumentException(
                        EventMetadata.RAW_PAYLOAD + " value must be a valid boolean: actual is '" + value + "'");
        };
    }

    /** Whether a value of {@link #RAW_PAYLOAD} is one of its words for true. */
    static boolean meansRaw(String value) {
        return value.equalsIgnoreCase("true") || value.equalsIgnoreCase("t") || value.equals("1");
    }

    /** Adds the trace to the metadata of a message that has no CloudEvent; {@link #received} reads it there. */
    static void addTrace(MessageHeaders trace, Map<String, String> metadata) {
        String parent = TraceHeaders.traceParent(trace);
        metadata.put(TRACE_ID, parent);
        metadata.put(TRACE_PARENT, parent);
        for (String name : List.of(TRACE_STATE, BAGGAGE)) {
            if (trace.first(name) instanceof String value) {
                metadata.put(name, value);
            }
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
    @Nullable String text(String name) {
        return EventData.text(fields, name);
    }

    /**
     * The data as bytes: text and binary data without quotes, other values as JSON.
     *
     * @throws CodecException if they are not valid base64
     */
    byte[] data() {
        return EventData.read(fields);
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
        if (id == null || id.isEmpty()) {
            return MessageHeaders.empty();
        }
        MessageHeaders.Builder trace = MessageHeaders.builder().add(TRACE_PARENT, id);
        for (String name : List.of(TRACE_STATE, BAGGAGE)) {
            // Any publisher can write the attribute, and a value that is no header would fail each delivery.
            if (text(name) instanceof String value && TRACE_VALUE.matcher(value).matches()) {
                trace.add(name, value);
            }
        }
        return trace.build();
    }

    /**
     * The event for a subscriber.
     *
     * @param dataType bytes and text are not converted
     * @throws CodecException if the data cannot be read as this type
     */
    public CloudEvent<?> toEvent(Type dataType, JsonCodec json) {
        Map<String, Object> extensions = new LinkedHashMap<>();
        fields.forEach((name, value) -> {
            Object plain = NAMED_ATTRIBUTES.contains(name) ? null : plain(value);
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
                EventData.decode(fields, dataType, json),
                extensions);
    }

    /** Nearly all attributes are text, for which a parser would allocate many times their size. */
    private static @Nullable Object plain(byte[] json) {
        return EventData.isText(json) ? JsonText.text(json) : JSON.decode(json, Object.class);
    }

    /** Empty if there is none. Some publishers use numbers. */
    private String id() {
        byte[] id = fields.get("id");
        if (id == null || MessageIds.isEmpty(id)) {
            return "";
        }
        return EventData.isText(id) ? JsonText.text(id) : new String(id, StandardCharsets.UTF_8);
    }

    /** The fields that routing rules see. */
    byte[] toRoutedJson() {
        return JsonText.object(plainFields == null ? fields : withPlainFields());
    }

    byte[] toJson() {
        return JsonText.object(plainFields == null ? fields : plainFields);
    }

    /** Dapr takes the fields of any JSON object for attributes. */
    private Map<String, byte[]> withPlainFields() {
        Map<String, byte[]> all = new LinkedHashMap<>(fields);
        if (plainFields != null) {
            all.putAll(plainFields);
        }
        return all;
    }

    /** The attributes for which messages of gRPC have no field of their own, as JSON. */
    byte[] extensions() {
        Map<String, byte[]> extensions = withPlainFields();
        extensions.keySet().removeAll(MESSAGE_FIELDS);
        return JsonText.object(extensions);
    }
}
