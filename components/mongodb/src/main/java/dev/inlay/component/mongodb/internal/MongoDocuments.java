package dev.inlay.component.mongodb.internal;

import dev.inlay.error.CommonError;
import dev.inlay.error.StateError;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonNull;
import org.bson.BsonString;
import org.bson.BsonType;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.jspecify.annotations.Nullable;

/**
 * Dapr's documents. A string in {@link #VALUE} holds the bytes of the value; any other type is its JSON, converted.
 *
 * <p>BSON loses digits and the spelling of numbers and escapes. If it does for a value, {@link #EXACT} has its text as well. daprd and
 * other programs change a document and leave that field, so it counts only while {@link #CHECKSUM} fits the value and its ETag.
 */
final class MongoDocuments {

    static final String ID = "_id";
    static final String VALUE = "value";
    static final String ETAG = "_etag";
    static final String EXPIRY = "_ttl";

    private static final String EXACT = "_json";
    private static final String CHECKSUM = "_jsonOf";

    /** MongoDB's limit for a document, less room for the key and the other fields. */
    static final int MAX_SIZE = (16 << 20) - (64 << 10);

    private MongoDocuments() {}

    /** The expression by which an update pipeline makes the document. The expiry is on the server's clock. */
    static BsonDocument expression(StoreSet write, String etag) {
        byte[] bytes = write.value().bytes();
        if (bytes.length > MAX_SIZE) {
            throw new StateStoreException(
                    CommonError.TOO_LARGE,
                    "the value has " + bytes.length + " bytes (expected: at most " + MAX_SIZE
                            + ", which fit into a document of MongoDB)",
                    null);
        }
        RawValue converted = isJson(write) ? JsonToBson.convert(bytes, MAX_SIZE) : null;
        boolean isExact = converted != null && Arrays.equals(BsonToJson.convert(converted), bytes);
        BsonDocument document = new BsonDocument(ID, new BsonString("$" + ID));
        if (converted == null
                || converted.is(BsonType.STRING)
                || (!isExact && converted.size() + bytes.length > MAX_SIZE)) {
            document.append(VALUE, literal(RawValue.string(bytes)));
        } else {
            document.append(VALUE, literal(converted));
            if (!isExact) {
                document.append(EXACT, literal(RawValue.string(bytes)))
                        .append(CHECKSUM, new BsonInt64(checksum(converted, etag)));
            }
        }
        return document.append(ETAG, new BsonString(etag)).append(EXPIRY, expiry(write.ttl()));
    }

    private static boolean isJson(StoreSet write) {
        return write.value().json()
                || "application/json".equals(write.metadata().get("contentType"));
    }

    /** Otherwise the pipeline would evaluate it, and take a text that begins with a dollar sign for a field. */
    private static BsonValue literal(RawValue value) {
        return value.named("$literal");
    }

    private static BsonValue expiry(@Nullable Duration ttl) {
        return ttl == null || ttl.isZero() || ttl.isNegative()
                ? BsonNull.VALUE
                : new BsonDocument(
                        "$add", new BsonArray(List.of(new BsonString("$$NOW"), new BsonInt64(ttl.toMillis()))));
    }

    private static long checksum(RawValue value, String etag) {
        CRC32C checksum = new CRC32C();
        checksum.update(etag.getBytes(StandardCharsets.UTF_8));
        value.addTo(checksum);
        return checksum.getValue();
    }

    static String key(RawBsonDocument document) {
        return document.getString(ID).getValue();
    }

    /** @throws StateStoreException if another program has written a value that JSON cannot hold */
    static StoredValue read(RawBsonDocument document) {
        Map<String, RawValue> fields = RawValue.fieldsOf(document);
        String etag = decoded(fields, ETAG) instanceof BsonString text ? text.getValue() : null;
        BsonValue expiry = decoded(fields, EXPIRY);
        try {
            return new StoredValue(
                    value(fields, etag),
                    etag,
                    expiry.isDateTime()
                            ? Instant.ofEpochMilli(expiry.asDateTime().getValue())
                            : null,
                    Map.of());
        } catch (IllegalArgumentException e) {
            throw new StateStoreException(
                    StateError.GET,
                    "the value of key " + key(document) + " cannot be read: " + e.getMessage()
                            + " (cure: save it again)",
                    e);
        }
    }

    private static StateValue value(Map<String, RawValue> fields, @Nullable String etag) {
        RawValue value = fields.get(VALUE);
        if (value == null) {
            return StateValue.json("null".getBytes(StandardCharsets.US_ASCII));
        }
        if (value.is(BsonType.STRING)) {
            return StateValue.raw(value.content());
        }
        RawValue exact = fields.get(EXACT);
        if (exact != null && exact.is(BsonType.STRING) && etag != null) {
            BsonValue expected = decoded(fields, CHECKSUM);
            if (expected.isNumber() && expected.asNumber().longValue() == checksum(value, etag)) {
                return StateValue.json(exact.content());
            }
        }
        return StateValue.json(BsonToJson.convert(value));
    }

    private static BsonValue decoded(Map<String, RawValue> fields, String name) {
        RawValue field = fields.get(name);
        return field == null ? BsonNull.VALUE : field.decoded();
    }
}
