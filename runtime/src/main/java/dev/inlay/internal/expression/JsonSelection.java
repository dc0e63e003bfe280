package dev.inlay.internal.expression;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.inlay.internal.json.JsonText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The parts of a JSON document that an expression refers to. Only these are decoded, because a tree takes many times the size of its
 * text. Thread-safe once all parts are added.
 */
final class JsonSelection {

    /** About 25 MB of objects, beside the text of the strings. */
    static final int MAX_VALUES = 250_000;

    private static final int MAX_DEPTH = 1000;

    /** Up to here, a double holds every integer. */
    private static final long MAX_EXACT = 1L << 53;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNestingDepth(JsonText.MAX_DEPTH)
                    .build())
            .build();

    private final Map<String, JsonSelection> fields = new HashMap<>();
    private boolean isWhole;

    /** Adds a field, without its content. */
    JsonSelection field(String name) {
        return fields.computeIfAbsent(name, any -> new JsonSelection());
    }

    /** Adds all the content. */
    void selectWhole() {
        isWhole = true;
    }

    /**
     * Decodes the parts as maps, lists and plain values. Numbers are doubles, as in Dapr, except for integers that would change.
     *
     * @param nullValue stands for JSON's null
     */
    Object read(byte[] document, Object nullValue) {
        try (JsonParser json = FACTORY.createParser(document)) {
            json.nextToken();
            return new Reader(json, nullValue).value(this, 0);
        } catch (IOException e) {
            throw new IllegalArgumentException("the value is not JSON: " + e.getMessage(), e);
        }
    }

    private static final class Reader {

        private final JsonParser json;
        private final Object nullValue;
        private int values;

        Reader(JsonParser json, Object nullValue) {
            this.json = json;
            this.nullValue = nullValue;
        }

        Object value(JsonSelection selection, int depth) throws IOException {
            if (++values > MAX_VALUES || depth > MAX_DEPTH) {
                throw new Condition.TooLargeException("the fields that it refers to have more than " + MAX_VALUES
                        + " values or " + MAX_DEPTH + " levels (cure: refer to a smaller field, as event.type)");
            }
            return switch (json.currentToken()) {
                case START_OBJECT -> object(selection, depth);
                case START_ARRAY -> list(selection, depth);
                case VALUE_STRING -> json.getText();
                case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
                case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number();
                default -> nullValue;
            };
        }

        private Object number() throws IOException {
            if (json.getNumberType() == JsonParser.NumberType.LONG) {
                long integer = json.getLongValue();
                if (integer > MAX_EXACT || integer < -MAX_EXACT) {
                    return integer;
                }
            }
            return json.getDoubleValue();
        }

        private Map<String, Object> object(JsonSelection selection, int depth) throws IOException {
            Map<String, Object> object = new LinkedHashMap<>();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                JsonSelection field = selection.isWhole ? selection : selection.fields.get(name);
                json.nextToken();
                if (field == null) {
                    json.skipChildren();
                } else {
                    object.put(name, value(field, depth + 1));
                }
            }
            return object;
        }

        private List<Object> list(JsonSelection selection, int depth) throws IOException {
            List<Object> list = new ArrayList<>();
            if (selection.isWhole) {
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    list.add(value(selection, depth + 1));
                }
            } else {
                json.skipChildren();
            }
            return list;
        }
    }
}
