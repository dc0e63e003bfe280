package dev.inlay.component.openai;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.openai.core.JsonValue;
import java.util.LinkedHashMap;
import java.util.Map;

/** Converts JSON for the builders of the SDK. */
final class SdkJson {

    private static final ObjectMapper JSON = new ObjectMapper();

    private SdkJson() {}

    static Map<String, JsonValue> values(Map<String, Object> object) {
        Map<String, JsonValue> values = new LinkedHashMap<>();
        object.forEach((name, value) -> values.put(name, value(value)));
        return values;
    }

    /** The SDK's own conversion drops the properties that are null. */
    private static JsonValue value(Object value) {
        return JsonValue.fromJsonNode(JSON.valueToTree(value));
    }
}
