package dev.inlay.component.anthropic.internal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.inlay.internal.conversation.JsonObjects;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Adapts a JSON Schema to Anthropic's output format, which refuses the keywords that it cannot enforce. Those move into the description, where
 * the model still reads them.
 */
final class OutputSchema {

    private static final Set<String> PLAIN_KEYWORDS = Set.of(
            "type", "required", "additionalProperties", "enum", "const", "default", "title", "description", "$ref");

    private static final Set<String> FORMATS =
            Set.of("date-time", "time", "date", "duration", "email", "hostname", "uri", "ipv4", "ipv6", "uuid");

    /** Back references, word boundaries, lookahead and lookbehind. */
    private static final Pattern UNSUPPORTED_IN_PATTERN = Pattern.compile("\\\\[1-9bB]|\\(\\?<?[=!]");

    private OutputSchema() {}

    static Map<String, Object> of(Map<String, Object> schema) {
        return JsonObjects.closed(adapted(schema));
    }

    private static Map<String, Object> adapted(Map<?, ?> schema) {
        Map<String, Object> kept = new LinkedHashMap<>();
        Map<String, Object> described = new LinkedHashMap<>();
        schema.forEach((name, value) -> {
            String keyword = name.toString();
            switch (keyword) {
                case "items", "allOf", "properties", "$defs", "definitions" -> kept.put(keyword, value);
                case "anyOf", "oneOf" -> {
                    // A union must stand alone.
                    if (schema.containsKey("type") || schema.containsKey("properties") || kept.containsKey("anyOf")) {
                        described.put(keyword, value);
                    } else {
                        kept.put("anyOf", value);
                    }
                }
                case "$schema", "$id", "$comment" -> {}
                default -> (isEnforced(keyword, value) ? kept : described).put(keyword, value);
            }
        });
        if (!described.isEmpty()) {
            String rules = "Also: " + JsonNodeFactory.instance.pojoNode(described);
            kept.merge("description", rules, (given, added) -> given + "\n" + added);
        }
        return JsonObjects.withSubschemas(kept, OutputSchema::adapted);
    }

    private static boolean isEnforced(String keyword, Object value) {
        return switch (keyword) {
            case "format" -> FORMATS.contains(String.valueOf(value));
            case "pattern" ->
                !UNSUPPORTED_IN_PATTERN.matcher(String.valueOf(value)).find();
            case "minItems" -> value instanceof Number least && least.doubleValue() <= 1;
            default -> PLAIN_KEYWORDS.contains(keyword);
        };
    }
}
