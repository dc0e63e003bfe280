package dev.inlay.cli.workflow;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;

/** An object in a response. Fields that are absent have an empty value, as in the JSON mapping of protobuf. */
record JsonObject(Map<?, ?> fields) {

    boolean has(String name) {
        return fields.get(name) != null;
    }

    String text(String name) {
        Object value = fields.get(name);
        return value == null ? "" : value.toString();
    }

    int number(String name) {
        return fields.get(name) instanceof Number number ? number.intValue() : 0;
    }

    Instant time(String name) {
        try {
            return Instant.parse(text(name));
        } catch (DateTimeParseException e) {
            return Instant.EPOCH;
        }
    }

    JsonObject object(String name) {
        return new JsonObject(fields.get(name) instanceof Map<?, ?> object ? object : Map.of());
    }

    List<?> list(String name) {
        return fields.get(name) instanceof List<?> list ? list : List.of();
    }

    List<JsonObject> objects(String name) {
        return list(name).stream()
                .map(element -> new JsonObject(element instanceof Map<?, ?> object ? object : Map.of()))
                .toList();
    }
}
