package dev.inlay.internal.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Handles JSON as text, so that numbers keep all their digits. Strings, names and numbers can have any length. */
public final class JsonText {

    /** The maximum nesting depth of objects and arrays; Dapr's limit. */
    public static final int MAX_DEPTH = 10_000;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNestingDepth(MAX_DEPTH)
                    .build())
            .build();

    private JsonText() {}

    /**
     * The first value of a document, without insignificant white space.
     *
     * @throws CodecException if the document has none or is invalid
     */
    public static byte[] compact(byte[] document) {
        return first(document, false);
    }

    /**
     * The only value of a document, without insignificant white space.
     *
     * @throws CodecException if the document has none, is invalid, or has anything after the value
     */
    public static byte[] document(byte[] document) {
        return first(document, true);
    }

    /** Whether these bytes are exactly one valid value. */
    public static boolean isDocument(byte[] bytes) {
        try {
            return document(bytes).length > 0;
        } catch (CodecException notJson) {
            return false;
        }
    }

    private static byte[] first(byte[] document, boolean isOnly) {
        if (CompactJson.endOfValue(document, 0) == document.length) {
            return document.clone();
        }
        try (JsonParser json = FACTORY.createParser(document)) {
            if (json.nextToken() == null) {
                throw new IOException("it is empty");
            }
            byte[] value = current(json, document);
            json.finishToken();
            if (isOnly && json.nextToken() != null) {
                throw new IOException("it has more than one value");
            }
            return value;
        } catch (IOException e) {
            throw new CodecException("the value is not JSON: " + e.getMessage(), e);
        }
    }

    /**
     * The fields of an object by name, in their order, each as compact JSON.
     *
     * @throws CodecException if the document does not start with a valid object
     */
    public static Map<String, byte[]> fields(byte[] document) {
        Map<String, byte[]> fields = compactFields(document);
        return fields == null ? parsedFields(document) : fields;
    }

    /** Null unless the document is {@link CompactJson} with at least one field. */
    private static @Nullable Map<String, byte[]> compactFields(byte[] document) {
        Map<String, byte[]> fields = new LinkedHashMap<>();
        int at = 0;
        do {
            int colon = CompactJson.is(document, at, at == 0 ? '{' : ',')
                    ? CompactJson.endOfString(document, at + 1)
                    : CompactJson.UNKNOWN;
            int end = CompactJson.is(document, colon, ':')
                    ? CompactJson.endOfValue(document, colon + 1)
                    : CompactJson.UNKNOWN;
            if (end == CompactJson.UNKNOWN) {
                return null;
            }
            String name = new String(document, at + 2, colon - at - 3, StandardCharsets.UTF_8);
            if (name.indexOf('\\') >= 0) {
                return null;
            }
            fields.put(name, Arrays.copyOfRange(document, colon + 1, end));
            at = end;
        } while (!CompactJson.is(document, at, '}'));
        return fields;
    }

    private static Map<String, byte[]> parsedFields(byte[] document) {
        Map<String, byte[]> fields = new LinkedHashMap<>();
        try (JsonParser json = FACTORY.createParser(document)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException("it is not an object");
            }
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String name = json.currentName();
                json.nextToken();
                fields.put(name, current(json, document));
            }
            return fields;
        } catch (IOException e) {
            throw new CodecException("the value is not a JSON object: " + e.getMessage(), e);
        }
    }

    /** Text as a JSON string. Much faster than a generator for what headers and ids consist of. */
    public static byte[] string(String text) {
        byte[] json = new byte[text.length() + 2];
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                return JsonCodec.standard().encode(text);
            }
            json[i + 1] = (byte) c;
        }
        json[0] = '"';
        json[json.length - 1] = '"';
        return json;
    }

    /** The text of a valid JSON string. */
    public static String text(byte[] string) {
        for (byte b : string) {
            if (b == '\\') {
                return Objects.requireNonNull(JsonCodec.standard().decode(string, String.class));
            }
        }
        return new String(string, 1, string.length - 2, StandardCharsets.UTF_8);
    }

    /** An object with these fields, whose values are JSON already. */
    public static byte[] object(Map<String, byte[]> fields) {
        byte[][] parts = new byte[2 * fields.size()][];
        int count = 0;
        int length = 1 + Math.max(1, parts.length);
        for (Map.Entry<String, byte[]> field : fields.entrySet()) {
            byte[] name = string(field.getKey());
            parts[count++] = name;
            parts[count++] = field.getValue();
            length += name.length + field.getValue().length;
        }
        byte[] json = new byte[length];
        int end = 0;
        for (int i = 0; i < count; i++) {
            json[end++] = (byte) (i % 2 == 0 ? ',' : ':');
            System.arraycopy(parts[i], 0, json, end, parts[i].length);
            end += parts[i].length;
        }
        json[0] = '{';
        json[length - 1] = '}';
        return json;
    }

    /** A list of these elements, which are JSON already. */
    public static byte[] list(List<byte[]> elements) {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        json.write('[');
        for (int i = 0; i < elements.size(); i++) {
            if (i > 0) {
                json.write(',');
            }
            json.writeBytes(elements.get(i));
        }
        json.write(']');
        return json.toByteArray();
    }

    /**
     * The elements of a list, each as compact JSON.
     *
     * @throws CodecException if the document does not start with a valid list
     */
    public static List<byte[]> elements(byte[] document) {
        List<byte[]> elements = new ArrayList<>();
        try (JsonParser json = FACTORY.createParser(document)) {
            if (json.nextToken() != JsonToken.START_ARRAY) {
                throw new IOException("it is not a list");
            }
            while (json.nextToken() != JsonToken.END_ARRAY) {
                elements.add(current(json, document));
            }
            return elements;
        } catch (IOException e) {
            throw new CodecException("the value is not a JSON list: " + e.getMessage(), e);
        }
    }

    /** The value that the parser has begun, as compact JSON. A string is not validated before the parser goes on. */
    private static byte[] current(JsonParser json, byte[] document) throws IOException {
        int start = (int) json.currentTokenLocation().getByteOffset();
        if (json.currentToken() == JsonToken.VALUE_STRING) {
            return quoted(document, start);
        }
        json.skipChildren();
        json.finishToken();
        return compact(document, start, (int) json.currentLocation().getByteOffset());
    }

    /**
     * The string that starts at this position, with its quotes. It is not validated; that is up to the caller. Much
     * faster than a parser.
     */
    public static byte[] quoted(byte[] document, int start) {
        int end = start + 1;
        while (end < document.length && document[end] != '"') {
            end += document[end] == '\\' ? 2 : 1;
        }
        return Arrays.copyOfRange(document, start, Math.min(end + 1, document.length));
    }

    /**
     * A part of a valid document, without insignificant white space.
     *
     * @param end the position after its last byte
     */
    public static byte[] compact(byte[] document, int start, int end) {
        byte[] compact = new byte[end - start];
        int length = 0;
        boolean inString = false;
        boolean escaped = false;
        for (int i = start; i < end; i++) {
            byte b = document[i];
            if (inString) {
                inString = b != '"' || escaped;
                escaped = b == '\\' && !escaped;
            } else if (b == ' ' || b == '\n' || b == '\r' || b == '\t') {
                continue;
            } else {
                inString = b == '"';
            }
            compact[length++] = b;
        }
        return length == compact.length ? compact : Arrays.copyOf(compact, length);
    }
}
