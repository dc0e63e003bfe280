package dev.inlay.internal.pubsub;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypedValue;
import dev.inlay.internal.event.Base64Data;
import dev.inlay.internal.event.TypedData;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.support.ContentType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts the data of an event between a value, bytes and the fields of a CloudEvent in JSON. Bytes come back as they were, except
 * for the white space of JSON.
 */
final class EventData {

    static final String CONTENT_TYPE = "datacontenttype";
    static final String DATA = "data";
    static final String BASE64 = "data_base64";

    /** The CloudEvents SDK for Java takes only these for JSON. With {@code application/vnd.shop+json} it requires text, as Dapr writes. */
    private static final Pattern SIMPLE_JSON_TYPE = Pattern.compile("application/[a-z]+\\+json");

    private static final byte[] NULL = {'n', 'u', 'l', 'l'};
    private static final byte[] BOM = "\uFEFF".getBytes(StandardCharsets.UTF_8);

    private EventData() {}

    static boolean isNull(byte[] data) {
        return Arrays.equals(data, NULL);
    }

    /** The content type of a value for which the publisher names none. */
    static String defaultType(@Nullable Object value) {
        return (value instanceof byte[] ? ContentType.BYTES : ContentType.JSON).mediaType();
    }

    /**
     * The bytes of a value: text as it is unless the type says JSON, and other values as JSON.
     *
     * @param declared the generic type of the value; {@code Object} if it is not known
     * @throws CodecException if the value cannot be written without a change
     */
    static byte[] encode(@Nullable Object value, Type declared, ContentType type, JsonCodec json) {
        if (value instanceof byte[] bytes) {
            return bytes;
        }
        Object plain = value instanceof TypedValue<?> typed ? typed.value() : value;
        if (plain instanceof CharSequence text && (!type.isJson() || type.is(EventEnvelope.TYPE_OF_EVENT))) {
            return type.encode(text.toString());
        }
        byte[] document = declared == Object.class ? TypedValue.encode(value, json) : json.encode(value, declared);
        return type.charset().isEmpty() ? document : type.encode(ContentType.TEXT.decode(document));
    }

    /** Adds the data and their content type to the fields of an event. */
    static void write(byte[] data, String contentType, Map<String, byte[]> fields) {
        ContentType type = ContentType.of(contentType);
        fields.put(CONTENT_TYPE, JsonText.string(contentType));
        if (type.isBinary() || !type.isUtf8(data)) {
            writeBase64(data, fields);
        } else if (!type.isJson()) {
            writeText(data, fields);
        } else {
            writeJson(data, type, fields);
        }
    }

    private static void writeJson(byte[] data, ContentType type, Map<String, byte[]> fields) {
        byte[] value;
        try {
            value = JsonText.document(data);
        } catch (CodecException notJson) {
            // Dapr publishes it as text, too. Under its own type, readers would take it for a JSON string and add
            // quotes.
            fields.put(CONTENT_TYPE, JsonText.string(ContentType.TEXT.mediaType()));
            writeText(data, fields);
            return;
        }
        if (type.is(ContentType.JSON)) {
            fields.put(DATA, value);
        } else if (value[0] == '"' || type.mediaType().startsWith("text/")) {
            // With these types Dapr stores the whole document in a string. So a string would lose its quotes, and for
            // text/* Dapr
            // accepts no other value.
            writeBase64(data, fields);
        } else if (SIMPLE_JSON_TYPE.matcher(type.mediaType()).matches()) {
            fields.put(DATA, value);
        } else {
            writeText(data, fields);
        }
    }

    private static void writeText(byte[] data, Map<String, byte[]> fields) {
        fields.put(DATA, JsonText.string(new String(data, StandardCharsets.UTF_8)));
    }

    private static void writeBase64(byte[] data, Map<String, byte[]> fields) {
        fields.put(BASE64, JsonText.string(Base64.getEncoder().encodeToString(data)));
    }

    /**
     * The data as bytes: text and binary data without quotes, other values as JSON.
     *
     * @throws CodecException if they are not valid base64
     */
    static byte[] read(Map<String, byte[]> fields) {
        return read(fields, type(fields));
    }

    private static byte[] read(Map<String, byte[]> fields, ContentType type) {
        String base64 = text(fields, BASE64);
        if (base64 != null) {
            try {
                return Base64Data.decode(base64);
            } catch (IllegalArgumentException e) {
                throw new CodecException(BASE64 + " is not base64: " + e.getMessage(), e);
            }
        }
        String text = type.is(ContentType.JSON) ? null : text(fields, DATA);
        return text == null ? fields.getOrDefault(DATA, new byte[0]) : text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * The data as a value; null if the event has none.
     *
     * @param target bytes and text are not converted
     * @throws CodecException if the data cannot be read as this type
     */
    static @Nullable Object decode(Map<String, byte[]> fields, Type target, JsonCodec json) {
        ContentType type = type(fields);
        // Without a type the data are JSON, so a string stays one. It is parsed only for a target that needs that.
        if (type.mediaType().isEmpty()
                && (target == TypedData.class || (target == Object.class && !fields.containsKey(BASE64)))) {
            type = ContentType.JSON;
        }
        byte[] data = read(fields, type);
        boolean isEncoded = isText(fields.get(BASE64));
        if (target == byte[].class) {
            return data;
        } else if (target == TypedData.class) {
            return new TypedData(data, type);
        } else if (data.length == 0) {
            return target == String.class && (isEncoded || fields.containsKey(DATA)) ? "" : null;
        }
        // The charset says what bytes mean. Text in the envelope is UTF-8, like all of it.
        if (isEncoded && !type.charset().isEmpty()) {
            data = ContentType.TEXT.encode(type.decode(data));
        }
        if (target == String.class) {
            boolean isJson = type.is(ContentType.JSON) || (type.isJson() && (isEncoded || !isText(fields.get(DATA))));
            return isJson && (data[0] == '"' || Arrays.equals(data, NULL))
                    ? json.decode(data, target)
                    : ContentType.TEXT.decode(data);
        }
        // Some writers begin UTF-8 with a byte order mark, which is not part of JSON.
        if (Arrays.equals(data, 0, Math.min(data.length, BOM.length), BOM, 0, BOM.length)) {
            data = Arrays.copyOfRange(data, BOM.length, data.length);
        }
        // Text such as the name of a constant or a UUID is read as the JSON string that it would be.
        boolean isPlainText = !type.isJson() && !type.isBinary() && !JsonText.isDocument(data);
        return json.decode(isPlainText ? JsonText.string(ContentType.TEXT.decode(data)) : data, target);
    }

    private static ContentType type(Map<String, byte[]> fields) {
        String type = text(fields, CONTENT_TYPE);
        return ContentType.of(type == null ? "" : type);
    }

    /** A field that is text; null if it is absent or something else. */
    static @Nullable String text(Map<String, byte[]> fields, String name) {
        byte[] value = fields.get(name);
        return value != null && isText(value) ? JsonText.text(value) : null;
    }

    static boolean isText(byte @Nullable [] value) {
        return value != null && value[0] == '"';
    }
}
