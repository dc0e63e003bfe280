package dev.inlay.internal.network.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import dev.inlay.internal.json.JsonText;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes a {@link Struct} as JSON. Protobuf's printer would write 5 as {@code 5.0}, which is no integer for a strict reader of schemas. */
final class StructText {

    private StructText() {}

    /** @throws IllegalArgumentException for a number that JSON does not have */
    static String of(Struct struct) {
        // Sorted as in Dapr: some SDKs send the fields in a random order, which would defeat the caches of responses
        // and prompts.
        return new TreeMap<>(struct.getFieldsMap())
                .entrySet().stream()
                        .map(field -> quoted(field.getKey()) + ":" + of(field.getValue()))
                        .collect(Collectors.joining(",", "{", "}"));
    }

    private static String of(Value value) {
        return switch (value.getKindCase()) {
            case STRUCT_VALUE -> of(value.getStructValue());
            case LIST_VALUE ->
                value.getListValue().getValuesList().stream()
                        .map(StructText::of)
                        .collect(Collectors.joining(",", "[", "]"));
            case STRING_VALUE -> quoted(value.getStringValue());
            case NUMBER_VALUE -> number(value.getNumberValue());
            case BOOL_VALUE -> String.valueOf(value.getBoolValue());
            case NULL_VALUE, KIND_NOT_SET -> "null";
        };
    }

    private static String quoted(String text) {
        return new String(JsonText.string(text), UTF_8);
    }

    private static String number(double number) {
        if (!Double.isFinite(number)) {
            throw new IllegalArgumentException("a schema has the number " + number + " (expected: a finite one)");
        }
        long whole = (long) number;
        return (double) whole == number ? Long.toString(whole) : Double.toString(number);
    }
}
