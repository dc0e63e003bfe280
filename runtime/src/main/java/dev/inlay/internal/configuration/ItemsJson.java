package dev.inlay.internal.configuration;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.configuration.ConfigurationItem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Items in the JSON of Dapr's HTTP API, which sorts keys and omits empty fields. */
public final class ItemsJson {

    private static final JsonFactory FACTORY = new JsonFactory();

    private ItemsJson() {}

    /** The response to a read. */
    public static byte[] of(Map<String, ConfigurationItem> items) {
        return write(null, items);
    }

    /** The body of a call of the application. */
    public static byte[] of(ApiSubscriptions.Update update) {
        return write(update.id(), update.items());
    }

    private static byte[] write(@Nullable String id, Map<String, ConfigurationItem> items) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = FACTORY.createGenerator(bytes)) {
            json.writeStartObject();
            if (id != null) {
                json.writeStringField("id", id);
                json.writeObjectFieldStart("items");
            }
            for (Map.Entry<String, ConfigurationItem> item : new TreeMap<>(items).entrySet()) {
                json.writeObjectFieldStart(item.getKey());
                writeFields(json, item.getValue());
                json.writeEndObject();
            }
            if (id != null) {
                json.writeEndObject();
            }
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void writeFields(JsonGenerator json, ConfigurationItem item) throws IOException {
        if (!item.value().isEmpty()) {
            json.writeStringField("value", item.value());
        }
        if (!item.version().isEmpty()) {
            json.writeStringField("version", item.version());
        }
        if (!item.metadata().isEmpty()) {
            json.writeObjectFieldStart("metadata");
            for (Map.Entry<String, String> entry : new TreeMap<>(item.metadata()).entrySet()) {
                json.writeStringField(entry.getKey(), entry.getValue());
            }
            json.writeEndObject();
        }
    }
}
