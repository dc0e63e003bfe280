package dev.inlay.internal.support;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypedValue;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Converts between values and the data of bindings, which have no content type: bytes and text as they are, the rest as JSON. */
public final class BindingData {

    private BindingData() {}

    /** @throws CodecException if the value cannot be written */
    public static byte[] encode(@Nullable Object value, JsonCodec json) {
        if (value == null) {
            return new byte[0];
        } else if (value instanceof byte[] bytes) {
            return bytes;
        }
        return value instanceof CharSequence text
                ? ContentType.TEXT.encode(text.toString())
                : TypedValue.encode(value, json);
    }

    /**
     * Null if there are no data and the type is neither bytes nor text.
     *
     * @throws CodecException if the data cannot be read as this type
     */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // as JsonCodec.decode
    public static <T> @Nullable T decode(byte[] data, Type type, JsonCodec json) {
        if (type == byte[].class) {
            return (T) data;
        } else if (type == String.class) {
            return (T) new String(data, StandardCharsets.UTF_8);
        }
        return data.length == 0 ? null : json.decode(data, type);
    }
}
