package dev.inlay.cli.application;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;

/** An object in a response. Fields that are absent have an empty value, as in the JSON mapping of protobuf. */
public record JsonObject(Map<?, ?> fields) {

    public boolean has(String name) {
        return fields.get(name) != null;
    }

    public String text(String name) {
        Object value = fields.get(name);
        return value == null ? "" : value.toString();
    }

    public int number(String name) {
        return fields.get(name) instanceof Number number ? number.intValue() : 0;
    }

    public Instant time(String name) {
        try {
            return Instant.parse(text(name));
        } catch (DateTimeParseException e) {
            return Instant.EPOCH;
        }
    }

    public JsonObject object(String name) {
        return new JsonObject(fields.get(name) instanceof Map<?, ?> object ? object : Map.of());
    }

    public List<?> list(String name) {
        return fields.get(name) instanceof List<?> list ? list : List.of();
    }

    public List<JsonObject> objects(String name) {
        return list(name).stream()
                .map(element -> new JsonObject(element instanceof Map<?, ?> object ? object : Map.of()))
                .toList();
    }
}
