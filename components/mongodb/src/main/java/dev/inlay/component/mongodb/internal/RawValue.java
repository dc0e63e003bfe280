package dev.inlay.component.mongodb.internal;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.zip.Checksum;
import org.bson.BsonArray;
import org.bson.BsonBinaryReader;
import org.bson.BsonBinaryWriter;
import org.bson.BsonDocument;
import org.bson.BsonType;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonValueCodec;
import org.bson.codecs.EncoderContext;
import org.bson.codecs.RawBsonDocumentCodec;
import org.bson.io.BasicOutputBuffer;

/**
 * A value in BSON's encoding. Dapr stores any bytes as a string, also those that are not UTF-8, which the driver's own types would
 * replace.
 */
final class RawValue {

    static final String NAME = "v";

    private static final BsonValueCodec SCALARS = new BsonValueCodec();
    private static final EncoderContext CONTEXT = EncoderContext.builder().build();

    private final BsonType type;
    private final byte[] bytes;

    private RawValue(BsonType type, byte[] bytes) {
        this.type = type;
        this.bytes = bytes;
    }

    static RawValue string(byte[] content) {
        return new RawValue(
                BsonType.STRING,
                buffer(Integer.BYTES + content.length + 1)
                        .putInt(content.length + 1)
                        .put(content)
                        .array());
    }

    /** The value in a document whose only field is {@link #NAME}. */
    static RawValue ofOnlyField(byte[] document) {
        int start = Integer.BYTES + 1 + NAME.length() + 1;
        return new RawValue(
                BsonType.findByValue(document[Integer.BYTES]),
                Arrays.copyOfRange(document, start, document.length - 1));
    }

    static Map<String, RawValue> fieldsOf(RawBsonDocument document) {
        Map<String, RawValue> fields = new HashMap<>();
        ByteBuffer all = document.getByteBuffer().asNIO().slice();
        try (BsonBinaryReader reader = new BsonBinaryReader(all.duplicate())) {
            reader.readStartDocument();
            for (BsonType type = reader.readBsonType();
                    type != BsonType.END_OF_DOCUMENT;
                    type = reader.readBsonType()) {
                String name = reader.readName();
                int start = reader.getBsonInput().getPosition();
                reader.skipValue();
                byte[] bytes = new byte[reader.getBsonInput().getPosition() - start];
                all.get(start, bytes);
                fields.put(name, new RawValue(type, bytes));
            }
        }
        return fields;
    }

    /** The driver sends only an outermost raw document as it is. It would decode those within another. */
    static RawBsonDocument encode(BsonDocument document) {
        BasicOutputBuffer buffer = new BasicOutputBuffer();
        try (BsonBinaryWriter writer = new BsonBinaryWriter(buffer)) {
            write(document, writer);
        }
        return new RawBsonDocument(buffer.getInternalBuffer(), 0, buffer.getPosition());
    }

    private static void write(BsonValue value, BsonBinaryWriter writer) {
        if (value instanceof RawBsonDocument raw) {
            new RawBsonDocumentCodec().encode(writer, raw, CONTEXT);
        } else if (value instanceof BsonDocument document) {
            writer.writeStartDocument();
            document.forEach((name, field) -> {
                writer.writeName(name);
                write(field, writer);
            });
            writer.writeEndDocument();
        } else if (value instanceof BsonArray elements) {
            writer.writeStartArray();
            elements.forEach(element -> write(element, writer));
            writer.writeEndArray();
        } else {
            SCALARS.encode(writer, value, CONTEXT);
        }
    }

    boolean is(BsonType other) {
        return type == other;
    }

    int size() {
        return bytes.length;
    }

    /** The bytes of a string. */
    byte[] content() {
        return Arrays.copyOfRange(bytes, Integer.BYTES, bytes.length - 1);
    }

    void addTo(Checksum checksum) {
        checksum.update(type.getValue());
        checksum.update(bytes);
    }

    /** A document with this value as its only field, see {@link #encode}. */
    RawBsonDocument named(String name) {
        byte[] encoded = name.getBytes(StandardCharsets.UTF_8);
        int size = Integer.BYTES + 1 + encoded.length + 1 + bytes.length + 1;
        return new RawBsonDocument(buffer(size)
                .putInt(size)
                .put((byte) type.getValue())
                .put(encoded)
                .put((byte) 0)
                .put(bytes)
                .array());
    }

    BsonValue decoded() {
        return Objects.requireNonNull(named(NAME).get(NAME));
    }

    /** A reader that is about to read this value. */
    BsonBinaryReader reader() {
        BsonBinaryReader reader =
                new BsonBinaryReader(named(NAME).getByteBuffer().asNIO());
        reader.readStartDocument();
        reader.readName();
        return reader;
    }

    private static ByteBuffer buffer(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }
}
