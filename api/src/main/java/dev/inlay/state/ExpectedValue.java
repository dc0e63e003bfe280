package dev.inlay.state;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A value that must be in the store when a transaction is executed ({@link StateStore#transact(java.util.List,
 * java.util.List)}).
 *
 * <p>The bytes are compared with those that {@link StateStore#get} returns; whether they are JSON does not matter. Some
 * stores keep JSON documents in a form of their own, so choose a value with only one form, such as a plain string.
 *
 * @param key the key with its prefix
 * @param value the value; null if the key must not exist. An expired value does not exist
 */
public record ExpectedValue(String key, @Nullable StateValue value) {

    /** Whether this is the present value of the key; null if the key does not exist. */
    public boolean matches(@Nullable StoredValue present) {
        if (value == null || present == null) {
            return value == null && present == null;
        }
        return Arrays.equals(value.bytes(), present.value().bytes());
    }
}
