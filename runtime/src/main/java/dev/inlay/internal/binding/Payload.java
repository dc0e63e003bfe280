package dev.inlay.internal.binding;

import static dev.inlay.binding.BindingException.invalidRequest;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.memory.BulkLimits;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object in the data of a request to an output binding. As in Dapr, the case of its names is ignored. A field of the wrong type
 * fails the request.
 */
public final class Payload {

    private final Map<String, Object> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /** Null counts as an empty object. */
    public Payload(@Nullable Object value) {
        if (value instanceof Map<?, ?> object) {
            object.forEach((name, field) -> fields.put(String.valueOf(name), field));
        } else if (value != null) {
            throw invalidRequest("the data or one of their items is not a JSON object");
        }
    }

    /** No data count as an empty object. */
    public static Payload of(byte[] json) {
        BulkLimits.checkTree("the data of the request", json);
        try {
            return new Payload(json.length == 0 ? null : JsonCodec.standard().<Object>decode(json, Object.class));
        } catch (CodecException e) {
            throw invalidRequest("the data are not JSON (expected: an object)");
        }
    }

    public @Nullable String find(String name) {
        return field(name, String.class, "a string");
    }

    public String text(String name) {
        return Objects.toString(find(name), "");
    }

    public int number(String name, int defaultValue) {
        return Objects.requireNonNullElse(field(name, Integer.class, "a whole number"), defaultValue);
    }

    public boolean flag(String name) {
        return Objects.requireNonNullElse(field(name, Boolean.class, "true or false"), false);
    }

    public Payload object(String name) {
        return new Payload(fields.get(name));
    }

    public List<?> items(String name) {
        List<?> items = field(name, List.class, "an array");
        return items == null ? List.of() : items;
    }

    /** A list that must have items. */
    public List<?> requiredItems(String name) {
        List<?> items = items(name);
        if (items.isEmpty()) {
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
