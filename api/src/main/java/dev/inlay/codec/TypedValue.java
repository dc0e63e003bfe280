package dev.inlay.codec;

import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.Nullable;

/**
 * A value with its generic type. Pass it in place of the value wherever a client takes an {@code Object}: state, an event, the body
 * of a call, the data of a job.
 *
 * <p>It is needed for a generic class of your own whose type argument has type ids, such as {@code Page<Payment>} with
 * {@code @JsonTypeInfo} on {@code Payment}: the object does not know its type argument, so the ids would be left out. Collections,
 * maps and {@code Optional} do not need it.
 *
 * @param <T> the type
 * @param value what is written
 * @param type the type that readers will ask for
 */
public record TypedValue<T>(@JsonValue T value, TypeRef<T> type) {

    /** Writes any value; one of this class with its type. */
    public static byte[] encode(@Nullable Object value, JsonCodec codec) {
        return value instanceof TypedValue<?> typed
                ? codec.encode(typed.value, typed.type.type())
                : codec.encode(value);
    }
}
