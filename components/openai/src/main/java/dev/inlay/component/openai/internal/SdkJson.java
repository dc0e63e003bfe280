package dev.inlay.component.openai.internal;

import com.openai.core.JsonValue;
import java.util.LinkedHashMap;
import java.util.Map;

/** Converts JSON for the builders of the SDK. */
final class SdkJson {

    private SdkJson() {}

    /** Drops nested properties that are null. Generated schemas have such keywords, which services refuse. */
    static Map<String, JsonValue> values(Map<String, Object> object) {
        Map<String, JsonValue> values = new LinkedHashMap<>();
        object.forEach((name, value) -> values.put(name, JsonValue.from(value)));
        return values;
    }
}
