package dev.inlay.state;

/**
 * A value as a store sees it. Stores that support JSON columns (Dapr's SQLite and PostgreSQL stores) store JSON
 * documents as JSON; others store the bytes.
 *
 * <p>The bytes are not copied and must not be changed.
 *
 * @param bytes the bytes; for JSON, compact UTF-8 text
 * @param json whether they are a JSON document
 */
public record StateValue(byte[] bytes, boolean json) {

    /** A value whose bytes are a JSON document. */
    public static StateValue json(byte[] bytes) {
        return new StateValue(bytes, true);
    }

    /** A value with any bytes. */
    public static StateValue raw(byte[] bytes) {
        return new StateValue(bytes, false);
    }
}
