package dev.inlay.component.anthropic.internal;

import com.anthropic.core.JsonValue;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.LinkedHashMap;
import java.util.Map;

/** Converts JSON for the builders of the SDK. */
final class SdkJson {

    private static final ObjectMapper JSON = new ObjectMapper();

    private SdkJson() {}

    /** Drops nested properties that are null. Generated schemas have such keywords, which services refuse. */
    static Map<String, JsonValue> values(Map<String, Object> object) {
        Map<String, JsonValue> values = new LinkedHashMap<>();
        object.forEach((name, value) -> values.put(name, JsonValue.from(value)));
        return values;
    }

    /** Keeps them, for the arguments of a call. */
    static Map<String, JsonValue> withNulls(Map<String, Object> object) {
        Map<String, JsonValue> values = new LinkedHashMap<>();
        object.forEach((name, value) -> values.put(name, JsonValue.fromJsonNode(JSON.valueToTree(value))));
        return values;
    }
}
