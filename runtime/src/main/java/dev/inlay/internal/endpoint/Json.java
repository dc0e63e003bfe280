package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import dev.inlay.internal.json.JsonText;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads and writes JSON in UTF-8 as a stream of tokens. */
public final class Json {

    private static final JsonFactory FACTORY = JsonFactory.builder()
            // Otherwise some documents would be read as UTF-16.
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            // The size of the body is already limited.
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNestingDepth(JsonText.MAX_DEPTH)
                    .build())
            .build();

    /** Writes the content of a document. */
    public interface Content {
        void writeTo(JsonGenerator json) throws IOException;
    }

    private Json() {}

    static JsonParser parser(byte[] document) throws IOException {
        return FACTORY.createParser(document);
    }

    public static byte[] write(Content content) {
        // It grows by segments, so a large document is not copied to twice its size.
        ByteArrayBuilder bytes = new ByteArrayBuilder(256);
        try (JsonGenerator json = FACTORY.createGenerator(bytes)) {
            content.writeTo(json);
        } catch (IOException e) {
            throw new IllegalStateException("JSON could not be written to memory", e);
        }
        return bytes.toByteArray();
    }

    /** Writes an object of strings; {@code null} if there is none. */
    public static void writeStrings(JsonGenerator json, @Nullable Map<String, String> values) throws IOException {
        if (values == null) {
            json.writeNull();
            return;
        }
        json.writeStartObject();
        for (Map.Entry<String, String> entry : values.entrySet()) {
            json.writeStringField(entry.getKey(), entry.getValue());
        }
        json.writeEndObject();
    }

    /** Writes a list of objects with a {@code name}. Writes nothing if the list is empty. */
    public static void writeNames(JsonGenerator json, String field, List<String> names) throws IOException {
        if (names.isEmpty()) {
            return;
        }
        json.writeArrayFieldStart(field);
        for (String name : names) {
            json.writeStartObject();
            json.writeStringField("name", name);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** Writes a JSON document as a value. */
    static void writeDocument(JsonGenerator json, byte[] document) throws IOException {
        json.writeRawValue("");
        json.flush();
        ((OutputStream) json.getOutputTarget()).write(document);
    }

    /** Whether the bytes are exactly one JSON value. */
    static boolean isDocument(byte[] bytes) {
        try (JsonParser json = parser(bytes)) {
            if (json.nextToken() == null) {
                return false;
            }
            json.skipChildren();
            return json.nextToken() == null;
        } catch (IOException e) {
            return false;
        }
    }
}
