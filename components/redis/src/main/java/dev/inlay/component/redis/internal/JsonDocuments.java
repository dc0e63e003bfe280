package dev.inlay.component.redis.internal;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.error.StateError;
import dev.inlay.internal.json.JsonText;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Values as RedisJSON documents in Dapr's form: {@code {"data":…,"version":1}}. Used for requests with {@code
 * contentType: application/json} if the server supports {@code JSON.GET}. Reads need the same content type as writes.
 */
final class JsonDocuments {

    private static final byte[] BEFORE = "{\"data\":".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] AFTER = "}".getBytes(StandardCharsets.US_ASCII);

    private JsonDocuments() {}

    /** Whether the metadata of a request selects this form. */
    static boolean isRequested(Map<String, String> metadata) {
        return "application/json".equals(metadata.get("contentType"));
    }

    /**
     * Converts a value to a document without version, which the script adds.
     *
     * @throws StateStoreException if the value is not JSON. This is checked before the script runs, because a script
     *     cannot undo its earlier writes
     */
    static byte[] document(String key, byte[] given) {
        byte[] value;
        try {
            value = JsonText.compact(given);
        } catch (CodecException e) {
            throw new StateStoreException(
                    StateError.SAVE,
                    "the value of key " + key + " is not JSON (expected: JSON, because the request has contentType"
                            + " application/json)",
                    e);
        }
        byte[] document = new byte[BEFORE.length + value.length + AFTER.length];
        System.arraycopy(BEFORE, 0, document, 0, BEFORE.length);
        System.arraycopy(value, 0, document, BEFORE.length, value.length);
        System.arraycopy(AFTER, 0, document, BEFORE.length + value.length, AFTER.length);
        return document;
    }

    /** The value of a document. */
    static StoredValue read(byte[] document, JsonCodec codec) {
        Map<String, Object> fields = codec.decode(document, Map.class);
        Object version = fields == null ? null : fields.get("version");
        Object data = fields == null ? null : fields.get("data");
        return new StoredValue(StateValue.json(codec.encode(data)), version == null ? null : version.toString());
    }
}
