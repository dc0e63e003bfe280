package dev.inlay.component.azuretables.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.azure.data.tables.models.TableEntity;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * How a value is kept in an entity. Text that fits is the string {@code Value}, as in Dapr. All else is in binary properties, and {@code
 * Value} is their number, so that Dapr reports an error instead of a missing value.
 */
final class EntityValues {

    private static final String VALUE = "Value";
    private static final String PART = "Bytes";
    private static final int PROPERTY_BYTES = 64 * 1024;

    /** An entity has 1 MiB, for which Azurite counts the keys and the parts in base64. */
    private static final int MAX_BYTES = 11 * PROPERTY_BYTES;

    private EntityValues() {}

    static void write(byte[] value, TableEntity entity) {
        if (value.length > MAX_BYTES) {
            throw new IllegalArgumentException("the value has " + value.length + " bytes (expected: at most "
                    + MAX_BYTES + "; state.azure.blobstorage keeps larger ones)");
        }
        String text = new String(value, UTF_8);
        // The service counts two bytes for each character.
        if (text.length() <= PROPERTY_BYTES / 2 && Arrays.equals(text.getBytes(UTF_8), value)) {
            entity.addProperty(VALUE, text);
            return;
        }
        int parts = 0;
        for (int from = 0; from < value.length; from += PROPERTY_BYTES) {
            entity.addProperty(
                    PART + parts++, Arrays.copyOfRange(value, from, Math.min(value.length, from + PROPERTY_BYTES)));
        }
        entity.addProperty(VALUE, parts);
    }

    /** Null if the entity has no value. */
    static byte @Nullable [] read(TableEntity entity) {
        Object value = entity.getProperty(VALUE);
        if (value == null) {
            return null;
        }
        if (value instanceof String text) {
            return text.getBytes(UTF_8);
        }
        if (!(value instanceof Integer parts) || parts < 1) {
            throw foreign();
        }
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        for (int i = 0; i < parts; i++) {
            if (!(entity.getProperty(PART + i) instanceof byte[] part)) {
                throw foreign();
            }
            whole.writeBytes(part);
        }
        return whole.toByteArray();
    }

    private static IllegalStateException foreign() {
        return new IllegalStateException(
                "the entity was written by another program (expected: a string in its property Value)");
    }
}
