package dev.inlay.component.anthropic.internal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.conversation.ConversationTool;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The tool through which a model gives structured output. Unlike Anthropic's output format, a tool works with older models, and with
 * every keyword of JSON Schema.
 *
 * @param isWrapped whether the answer is a property of the input, which has to be an object
 */
record AnswerTool(String name, Map<String, Object> schema, boolean isWrapped) {

    private static final String VALUE = "value";

    static AnswerTool of(Map<String, Object> schema, List<ConversationTool> tools) {
        List<String> taken = tools.stream().map(ConversationTool::name).toList();
        String name = "response";
        for (int number = 2; taken.contains(name); number++) {
            name = "response" + number;
        }
        if ("object".equals(schema.get("type"))) {
            return new AnswerTool(name, schema, false);
        }
        Map<String, Object> value = new LinkedHashMap<>(schema);
        Map<String, Object> wrapper = new LinkedHashMap<>();
        wrapper.put("properties", Map.of(VALUE, value));
        wrapper.put("required", List.of(VALUE));
        // References begin at the root.
        for (String keyword : List.of("$defs", "definitions")) {
            Optional.ofNullable(value.remove(keyword)).ifPresent(definitions -> wrapper.put(keyword, definitions));
        }
        return new AnswerTool(name, wrapper, true);
    }

    String answer(JsonNode input) {
        return (isWrapped ? input.path(VALUE) : input).toString();
    }
}
