package dev.inlay.component.s3;

import static dev.inlay.binding.BindingException.invalidRequest;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.memory.BulkLimits;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A JSON object in the data of a request. As in Dapr, the case of its names is ignored. */
final class Payload {

    private final Map<String, Object> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private Payload(Map<?, ?> object) {
        object.forEach((name, value) -> {
            if (value != null) {
                fields.put(String.valueOf(name), value);
            }
        });
    }

    /** No data count as an empty object. */
    static Payload of(byte[] json) {
        BulkLimits.checkTree("the data of the request", json);
        try {
            return ofValue(json.length == 0 ? null : JsonCodec.standard().<Object>decode(json, Object.class));
        } catch (CodecException e) {
            throw invalidRequest("the data are not JSON (expected: an object)");
        }
    }

    static Payload ofValue(@Nullable Object value) {
        if (value == null || value instanceof Map<?, ?>) {
            return new Payload(value == null ? Map.of() : (Map<?, ?>) value);
        }
        throw invalidRequest("the data or one of their items is not a JSON object");
    }

    @Nullable String find(String name) {
        return field(name, String.class, "a string");
    }

    String text(String name) {
        return Objects.toString(find(name), "");
    }

    int number(String name, int defaultValue) {
        return Objects.requireNonNullElse(field(name, Integer.class, "a whole number"), defaultValue);
    }

    /** A list that must have items. */
    List<?> items(String name) {
        List<?> items = field(name, List.class, "an array");
        if (items == null || items.isEmpty()) {
            throw invalidRequest("the data have no " + name + " (expected: an array with at least one)");
        }
        return items;
    }

    private <T> @Nullable T field(String name, Class<T> type, String expected) {
        Object value = fields.get(name);
        if (value != null && !type.isInstance(value)) {
            throw invalidRequest(name + " in the data is not valid (expected: " + expected + ")");
        }
        return type.cast(value);
    }
}
