package dev.inlay.internal.app;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.NullValue;
import com.google.protobuf.Struct;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.Value;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.json.Unicode;
import dev.inlay.internal.memory.BulkLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts JSON to {@code google.protobuf.Value}, which is the form of a job's data in Dapr, and back without loss.
 *
 * <p>A {@code Value} keeps numbers as doubles. One that a double would change, such as {@code 1234567890123456789} or {@code 19.90},
 * also has its text, in a field that other readers skip as unknown.
 */
final class JsonValues {

    private static final int NUMBER_TEXT_FIELD = 1000;
    private static final Pattern NUMBER = Pattern.compile("-?(?:0|[1-9]\\d*+)(?:\\.\\d++)?(?:[eE][+-]?\\d++)?");

    /** All integers up to here are doubles without loss. */
    private static final double EXACT_INTEGERS = 1L << 53;

    /** Of objects and lists. Messages are built, written and read recursively. */
    private static final int MAX_DEPTH = 100;

    /** An object is three messages: value, struct and entry. Twice that leaves room for data from other writers. */
    private static final int RECURSION_LIMIT = 2 * 3 * MAX_DEPTH;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(JsonText.MAX_DEPTH)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private JsonValues() {}

    /**
     * The message for a document; null if it is nested too deeply for one, has too many values for the heap, or has text that is not valid Unicode.
     *
     * @throws IOException if it is not JSON
     */
    static @Nullable Value ofJson(byte[] document) throws IOException {
        if (!BulkLimits.fitsAsTree(document)) {
            return null;
        }
        try (JsonParser json = FACTORY.createParser(document)) {
            if (json.nextToken() == null) {
                throw new IOException("it is empty");
            }
            return read(json, 0);
        }
    }

    private static @Nullable Value read(JsonParser json, int depth) throws IOException {
        JsonToken token = json.currentToken();
        if (token.isStructStart() && depth >= MAX_DEPTH) {
            return null;
        }
        return switch (token) {
            case START_OBJECT -> readObject(json, depth);
            case START_ARRAY -> readList(json, depth);
            case VALUE_STRING ->
                Unicode.isValid(json.getText())
                        ? Value.newBuilder().setStringValue(json.getText()).build()
                        : null;
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(json.getText());
            case VALUE_TRUE, VALUE_FALSE ->
                Value.newBuilder().setBoolValue(json.getBooleanValue()).build();
            default -> Value.newBuilder().setNullValue(NullValue.NULL_VALUE).build();
        };
    }

    private static @Nullable Value readObject(JsonParser json, int depth) throws IOException {
        Struct.Builder object = Struct.newBuilder();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String name = json.currentName();
            json.nextToken();
            Value field = read(json, depth + 1);
            if (field == null || !Unicode.isValid(name)) {
                return null;
            }
            object.putFields(name, field);
        }
        return Value.newBuilder().setStructValue(object).build();
    }

    private static @Nullable Value readList(JsonParser json, int depth) throws IOException {
        ListValue.Builder list = ListValue.newBuilder();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            Value element = read(json, depth + 1);
            if (element == null) {
                return null;
            }
            list.addValues(element);
        }
        return Value.newBuilder().setListValue(list).build();
    }

    private static Value number(String text) {
        double number = Double.parseDouble(text);
        Value.Builder value = Value.newBuilder().setNumberValue(number);
        if (!text(number).equals(text)) {
            UnknownFieldSet.Field exact = UnknownFieldSet.Field.newBuilder()
                    .addLengthDelimited(ByteString.copyFromUtf8(text))
                    .build();
            // By the interface: in the protobuf of Spring Boot 4, the class no longer declares this method.
            ((Message.Builder) value)
                    .setUnknownFields(UnknownFieldSet.newBuilder()
                            .addField(NUMBER_TEXT_FIELD, exact)
                            .build());
        }
        return value.build();
    }

    /** Protobuf's own conversion writes 5 as 5.0. JSON has no numbers that are not finite. */
    private static String text(double number) {
        if (number == Math.rint(number) && Math.abs(number) < EXACT_INTEGERS) {
            return Long.toString((long) number);
        }
        return Double.isFinite(number) ? Double.toString(number) : "\"" + number + "\"";
    }

    /**
     * The document for a serialized message.
     *
     * @throws IOException if the bytes are not a {@code Value}
     */
    static byte[] toJson(byte[] message) throws IOException {
        CodedInputStream input = CodedInputStream.newInstance(message);
        input.setRecursionLimit(RECURSION_LIMIT);
        ByteArrayOutputStream document = new ByteArrayOutputStream(message.length);
        try (JsonGenerator json = FACTORY.createGenerator(document)) {
            write(Value.parseFrom(input), json);
        }
        return document.toByteArray();
    }

    private static void write(Value value, JsonGenerator json) throws IOException {
        switch (value.getKindCase()) {
            case NUMBER_VALUE -> json.writeNumber(numberText(value));
            case STRING_VALUE -> json.writeString(value.getStringValue());
            case BOOL_VALUE -> json.writeBoolean(value.getBoolValue());
            case LIST_VALUE -> {
                json.writeStartArray();
                for (Value element : value.getListValue().getValuesList()) {
                    write(element, json);
                }
                json.writeEndArray();
            }
            case STRUCT_VALUE -> {
                json.writeStartObject();
                for (Map.Entry<String, Value> field :
                        value.getStructValue().getFieldsMap().entrySet()) {
                    json.writeFieldName(field.getKey());
                    write(field.getValue(), json);
                }
                json.writeEndObject();
            }
            case NULL_VALUE, KIND_NOT_SET -> json.writeNull();
        }
    }

    /** A client of the gRPC API can change the number of a message that it has read, and keep its unknown fields. */
    private static String numberText(Value value) {
        List<ByteString> texts =
                value.getUnknownFields().getField(NUMBER_TEXT_FIELD).getLengthDelimitedList();
        String exact = texts.isEmpty() ? "" : texts.get(0).toStringUtf8();
        boolean isCurrent = NUMBER.matcher(exact).matches() && Double.parseDouble(exact) == value.getNumberValue();
        return isCurrent ? exact : text(value.getNumberValue());
    }
}
