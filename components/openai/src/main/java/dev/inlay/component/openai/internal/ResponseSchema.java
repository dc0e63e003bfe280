package dev.inlay.component.openai.internal;

import dev.inlay.internal.conversation.JsonObjects;
import java.util.Map;
import java.util.Objects;

/** A response schema as OpenAI takes it. */
record ResponseSchema(String name, boolean isStrict, Map<String, Object> keywords) {

    static ResponseSchema of(String text) {
        Map<String, Object> schema = JsonObjects.schema(text, "the response schema");
        // Not the default, because the strict mode refuses optional properties.
        boolean isStrict = Objects.equals(schema.remove("strict"), true);
        // Dapr Agents puts the name into the schema, where it is no keyword.
        String name = schema.remove("name") instanceof String given
                        && ChatRequest.NAME.matcher(given).matches()
                ? given
                : "response";
        return new ResponseSchema(name, isStrict, isStrict ? JsonObjects.closed(schema) : schema);
    }
}
