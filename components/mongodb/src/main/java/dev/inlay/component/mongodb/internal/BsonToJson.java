package dev.inlay.component.mongodb.internal;

import dev.inlay.internal.json.JsonText;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Locale;
import org.bson.BsonBinaryReader;
import org.bson.BsonType;

/** Writes BSON as plain JSON. The text for a value must not change: values for which it is right are stored without theirs. */
final class BsonToJson {

    private final BsonBinaryReader reader;
    private final ByteArrayOutputStream json = new ByteArrayOutputStream();

    private BsonToJson(BsonBinaryReader reader) {
        this.reader = reader;
    }

    /** @throws IllegalArgumentException if the value has a part without a form in JSON */
    static byte[] convert(RawValue value) {
        try (BsonBinaryReader reader = value.reader()) {
            BsonToJson converter = new BsonToJson(reader);
            converter.value();
            return converter.json.toByteArray();
        }
    }

    private void value() {
        switch (reader.getCurrentBsonType()) {
            case DOCUMENT -> {
                reader.readStartDocument();
                members('{', '}');
                reader.readEndDocument();
            }
            case ARRAY -> {
                reader.readStartArray();
                members('[', ']');
                reader.readEndArray();
            }
            case STRING -> string(reader.readString());
            case INT32 -> literal(reader.readInt32());
            case INT64 -> literal(reader.readInt64());
            case DOUBLE -> literal(number(reader.readDouble()));
            case BOOLEAN -> literal(reader.readBoolean());
            case NULL, UNDEFINED -> {
                reader.skipValue();
                literal("null");
            }
            // Only other programs write these.
            case DATE_TIME -> string(Instant.ofEpochMilli(reader.readDateTime()).toString());
            case OBJECT_ID -> string(reader.readObjectId().toHexString());
            case DECIMAL128 -> string(reader.readDecimal128().toString());
            case BINARY ->
                string(Base64.getEncoder()
                        .encodeToString(reader.readBinaryData().getData()));
            default -> throw withoutJson(reader.getCurrentBsonType());
        }
    }

    private void members(char open, char close) {
        json.write(open);
        for (int i = 0; reader.readBsonType() != BsonType.END_OF_DOCUMENT; i++) {
            if (i > 0) {
                json.write(',');
            }
            if (open == '{') {
                string(reader.readName());
                json.write(':');
            }
            value();
        }
        json.write(close);
    }

    /** As Go writes it. daprd stores all numbers as doubles, and whole ones must come back without a fraction. */
    private static String number(double value) {
        if (!Double.isFinite(value)) {
            throw withoutJson(value);
        }
        BigDecimal digits = BigDecimal.valueOf(value).stripTrailingZeros();
        double size = Math.abs(value);
        return size == 0 || (size >= 1e-6 && size < 1e21)
                ? digits.toPlainString()
                : digits.toString().toLowerCase(Locale.ROOT);
    }

    private static IllegalArgumentException withoutJson(Object what) {
        return new IllegalArgumentException("it contains " + what + ", which has no form in JSON");
    }

    private void string(String text) {
        json.writeBytes(JsonText.string(text));
    }

    private void literal(Object text) {
        json.writeBytes(text.toString().getBytes(StandardCharsets.US_ASCII));
    }
}
