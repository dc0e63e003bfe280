package dev.inlay.component.mongodb.internal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import dev.inlay.internal.json.Unicode;
import java.io.IOException;
import org.bson.BsonBinaryWriter;
import org.bson.io.BasicOutputBuffer;
import org.jspecify.annotations.Nullable;

/** Converts plain JSON. The driver's own reader takes it for extended JSON, in which users' fields can be types. */
final class JsonToBson {

    /** MongoDB supports 100 levels, and the commands around a value need some. */
    private static final int MAX_DEPTH = 90;

    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .build();

    private JsonToBson() {}

    /**
     * The nearest value in BSON. Numbers become integers or doubles, the only ones that daprd reads as numbers.
     *
     * @return null if BSON cannot hold it in this many bytes, or if MongoDB or daprd would take a name for something else
     */
    static @Nullable RawValue convert(byte[] json, int maxSize) {
        BasicOutputBuffer buffer = new BasicOutputBuffer();
        try (JsonParser parser = JSON.createParser(json);
                BsonBinaryWriter writer = new BsonBinaryWriter(buffer)) {
            writer.writeStartDocument();
            writer.writeName(RawValue.NAME);
            do {
                JsonToken token = parser.nextToken();
                if (token == null || !write(token, parser, writer) || buffer.getPosition() > maxSize) {
                    return null;
                }
            } while (!parser.getParsingContext().inRoot());
            writer.writeEndDocument();
            return parser.nextToken() == null ? RawValue.ofOnlyField(buffer.toByteArray()) : null;
        } catch (IOException unfit) {
            return null;
        }
    }

    private static boolean write(JsonToken token, JsonParser parser, BsonBinaryWriter writer) throws IOException {
        switch (token) {
            case START_OBJECT -> writer.writeStartDocument();
            case END_OBJECT -> writer.writeEndDocument();
            case START_ARRAY -> writer.writeStartArray();
            case END_ARRAY -> writer.writeEndArray();
            case VALUE_TRUE, VALUE_FALSE -> writer.writeBoolean(token == JsonToken.VALUE_TRUE);
            case VALUE_NULL -> writer.writeNull();
            case FIELD_NAME -> {
                String name = parser.currentName();
                if (!isPlainName(name)) {
                    return false;
                }
                writer.writeName(name);
            }
            case VALUE_STRING -> {
                String text = parser.getText();
                if (!Unicode.isValid(text)) {
                    return false;
                }
                writer.writeString(text);
            }
            default -> {
                return writeNumber(parser, writer);
            }
        }
        return true;
    }

    static boolean isPlainName(String name) {
        return !name.startsWith("$") && name.indexOf(0) < 0 && Unicode.isValid(name);
    }

    private static boolean writeNumber(JsonParser parser, BsonBinaryWriter writer) throws IOException {
        switch (parser.getNumberType()) {
            case INT -> writer.writeInt32(parser.getIntValue());
            case LONG -> writer.writeInt64(parser.getLongValue());
            default -> {
                double nearest = Double.parseDouble(parser.getText());
                if (Double.isInfinite(nearest)) {
                    return false;
                }
                writer.writeDouble(nearest);
            }
        }
        return true;
    }
}
