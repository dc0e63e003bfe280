package dev.inlay.component.dynamodb.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.json.JsonText;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * Dapr's layout of an item: the key, {@code value} (a string for JSON, else binary), {@code etag}, and the expiry in seconds since 1970.
 *
 * @param keyName the attribute of the key
 * @param expiryName the attribute of the expiry; null if values do not expire
 */
record Items(String keyName, @Nullable String expiryName) {

    static final String VALUE = "value";
    static final String ETAG = "etag";

    private static final int MAX_KEY_BYTES = 2048;
    private static final int MAX_ITEM_BYTES = 400 * 1024;

    static Items of(ComponentMetadata metadata) {
        String key = Objects.toString(metadata.find("partitionKey"), "key");
        String expiry = metadata.find("ttlAttributeName");
        if (Stream.of(key, expiry, VALUE, ETAG).distinct().count() < 4) {
            throw new InvalidComponentException("partitionKey or ttlAttributeName names an attribute that is in use"
                    + " (expected: two different names other than value and etag)");
        }
        return new Items(key, expiry);
    }

    Map<String, AttributeValue> key(String key) {
        byte[] bytes = key.getBytes(UTF_8);
        if (bytes.length == 0 || bytes.length > MAX_KEY_BYTES) {
            throw new IllegalArgumentException("the key has " + bytes.length + " bytes with its prefix (expected: 1 to "
                    + MAX_KEY_BYTES + " in DynamoDB)");
        }
        if (!key.equals(new String(bytes, UTF_8))) {
            throw new IllegalArgumentException("the key has half a surrogate pair (expected: valid Unicode)");
        }
        return Map.of(keyName, AttributeValue.fromS(key));
    }

    /** The item of a write, with a new ETag. */
    Map<String, AttributeValue> item(StoreSet set, Instant now) {
        Map<String, AttributeValue> item = new HashMap<>(key(set.key()));
        AttributeValue text = set.value().json() ? text(set.value()) : null;
        item.put(VALUE, text != null ? text : binary(set.value()));
        item.put(
                ETAG,
                AttributeValue.fromS(
                        Long.toHexString(ThreadLocalRandom.current().nextLong())));
        Duration ttl = set.ttl();
        if (expiryName != null && ttl != null && !ttl.isZero()) {
            // Rounded up, so that no value expires early.
            item.put(expiryName, seconds(now.plus(ttl).plusNanos(999_999_999)));
        }
        long size = sizeOf(item);
        if (size > MAX_ITEM_BYTES) {
            throw new IllegalArgumentException(
                    "the item of key " + set.key() + " has " + size + " bytes (expected: at most " + MAX_ITEM_BYTES
                            + " in DynamoDB; cure: split the value, or keep it in S3)");
        }
        return item;
    }

    /** Null if there is no item, or if it has expired. DynamoDB takes days to delete it then. */
    @Nullable StoredValue read(Map<String, AttributeValue> item, Instant now) {
        if (item.isEmpty()) {
            return null;
        }
        AttributeValue expiry = expiryName == null ? null : item.get(expiryName);
        Instant expiresAt = expiry == null || expiry.n() == null
                ? null
                : Instant.ofEpochSecond(new BigDecimal(expiry.n()).longValue());
        if (expiresAt != null && !expiresAt.isAfter(now)) {
            return null;
        }
        AttributeValue etag = item.get(ETAG);
        return new StoredValue(value(item.get(VALUE)), etag == null ? null : etag.s(), expiresAt, Map.of());
    }

    private static StateValue value(@Nullable AttributeValue value) {
        if (value == null || Boolean.TRUE.equals(value.nul())) {
            return StateValue.raw(new byte[0]);
        } else if (value.b() != null) {
            return StateValue.raw(value.b().asByteArrayUnsafe());
        }
        String text = value.s() != null ? value.s() : value.n();
        if (text == null) {
            throw new IllegalArgumentException(
                    "the attribute 'value' of the item has the type " + value.type() + " (expected: S or B)");
        }
        byte[] bytes = text.getBytes(UTF_8);
        return new StateValue(bytes, JsonText.isDocument(bytes));
    }

    /** Null if the bytes are not UTF-8. */
    static @Nullable AttributeValue text(StateValue value) {
        String text = new String(value.bytes(), UTF_8);
        return Arrays.equals(text.getBytes(UTF_8), value.bytes()) ? AttributeValue.fromS(text) : null;
    }

    static AttributeValue binary(StateValue value) {
        return AttributeValue.fromB(SdkBytes.fromByteArrayUnsafe(value.bytes()));
    }

    static AttributeValue seconds(Instant time) {
        return AttributeValue.fromN(Long.toString(time.getEpochSecond()));
    }

    /** As DynamoDB counts: the names and the values. */
    static long sizeOf(Map<String, AttributeValue> item) {
        long size = 0;
        for (Map.Entry<String, AttributeValue> attribute : item.entrySet()) {
            AttributeValue value = attribute.getValue();
            size += attribute.getKey().getBytes(UTF_8).length;
            if (value.b() != null) {
                size += value.b().asByteArrayUnsafe().length;
            } else {
                size += value.s() != null
                        ? value.s().getBytes(UTF_8).length
                        : (value.n().length() + 3) / 2;
            }
        }
        return size;
    }
}
