package dev.inlay.internal.conversation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.conversation.ConversationTool;
import dev.inlay.conversation.RejectedPromptException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Schemas and arguments as maps, which every SDK converts to its own JSON values. */
public final class JsonObjects {

    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .setDefaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL));

    /** The keywords whose value is a schema or a list of schemas, and those that give schemas by name. */
    private static final Set<String> SCHEMAS = Set.of("items", "prefixItems", "anyOf", "oneOf", "allOf");

    private static final Set<String> NAMED_SCHEMAS = Set.of("properties", "$defs", "definitions");

    private JsonObjects() {}

    /** @param what the subject of the message if the text is not an object */
    public static Map<String, Object> parse(String text, String what) {
        try {
            Map<String, Object> object = JSON.readValue(text, new TypeReference<>() {});
            if (object != null) {
                return object;
            }
        } catch (JsonProcessingException e) {
            throw new RejectedPromptException(what + ": " + e.getOriginalMessage() + " (expected: a JSON object)");
        }
        throw new RejectedPromptException(what + ": null (expected: a JSON object)");
    }

    /** Whether a text ends in the middle of a JSON value, as opposed to one that is complete or has another mistake. */
    public static boolean isUnfinished(String text) {
        try {
            JSON.readTree(text);
            return false;
        } catch (JsonProcessingException e) {
            return e instanceof JsonEOFException
                    || String.valueOf(e.getOriginalMessage()).startsWith("Unexpected end-of-input");
        }
    }

    /** As {@link #parse}. Nulls are not sent, so {@code "const": null} becomes the equivalent {@code "enum": [null]}. */
    public static Map<String, Object> schema(String text, String what) {
        return withoutNullConstants(parse(text, what));
    }

    private static Map<String, Object> withoutNullConstants(Map<?, ?> schema) {
        Map<String, Object> copy = withSubschemas(schema, JsonObjects::withoutNullConstants);
        // Generators that write null for every unused keyword do so for enum, too.
        if (copy.containsKey("const")
                && copy.get("const") == null
                && !copy.containsKey("enum")
                && copy.getOrDefault("type", "null") instanceof String type
                && type.equals("null")) {
            copy.remove("const");
            copy.put("enum", Collections.singletonList(null));
        }
        return copy;
    }

    /** Services refuse the empty schema of a tool that has no arguments. */
    public static Map<String, Object> parameters(ConversationTool tool) {
        Map<String, Object> schema = schema(tool.parameters(), "the parameters of the tool " + tool.name());
        schema.putIfAbsent("type", "object");
        schema.putIfAbsent("properties", Map.of());
        return schema;
    }

    /** A copy of the value if that is an object, and otherwise a new object, with one more property. */
    public static Map<String, Object> with(@Nullable Object value, String name, Object property) {
        Map<String, Object> object = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> given) {
            given.forEach((key, each) -> object.put(key.toString(), each));
        }
        object.put(name, property);
        return object;
    }

    /** Leaves out the properties that are null. Generated schemas have such keywords, which services refuse. */
    public static byte[] toBytes(Map<String, Object> object) {
        try {
            return JSON.writeValueAsBytes(object);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A copy whose objects have no additional properties unless they say so. Services that enforce a schema demand this. */
    public static Map<String, Object> closed(Map<?, ?> schema) {
        Map<String, Object> copy = withSubschemas(schema, JsonObjects::closed);
        if ("object".equals(copy.get("type")) || copy.containsKey("properties")) {
            copy.putIfAbsent("additionalProperties", false);
        }
        return copy;
    }

    /** A copy in which each schema that this one has directly is changed. */
    public static Map<String, Object> withSubschemas(Map<?, ?> schema, Function<Map<?, ?>, Object> change) {
        Map<String, Object> copy = new LinkedHashMap<>();
        schema.forEach((keyword, value) -> {
            Object result = value;
            if (SCHEMAS.contains(keyword)) {
                result = changed(value, change);
            } else if (NAMED_SCHEMAS.contains(keyword) && value instanceof Map<?, ?> named) {
                Map<Object, Object> parts = new LinkedHashMap<>();
                named.forEach((name, part) -> parts.put(name, changed(part, change)));
                result = parts;
            }
            copy.put(keyword.toString(), result);
        });
        return copy;
    }

    private static Object changed(Object part, Function<Map<?, ?>, Object> change) {
        if (part instanceof List<?> parts) {
            return parts.stream().map(each -> changed(each, change)).toList();
        }
        return part instanceof Map<?, ?> schema ? change.apply(schema) : part;
    }
}
