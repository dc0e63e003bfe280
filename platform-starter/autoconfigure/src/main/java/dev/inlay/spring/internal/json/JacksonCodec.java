package dev.inlay.spring.internal.json;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** A {@link JsonCodec} with a mapper of the application, which has another class in each generation of Jackson. */
public abstract class JacksonCodec implements JsonCodec {

    @Override
    public final byte[] encode(@Nullable Object value) {
        return encode(value, Object.class);
    }

    @Override
    public byte[] encode(@Nullable Object value, Type type) {
        try {
            return write(value, type);
        } catch (Exception e) {
            String name = value == null ? "null" : value.getClass().getName();
            throw new CodecException("a value of " + name + " cannot be written as JSON: " + e.getMessage(), e);
        }
    }

    @Override
    public final <T> @Nullable T decode(byte[] json, Type type) {
        try {
            @SuppressWarnings("unchecked") // the mapper returns a value of this type
            T value = (T) read(json, type);
            return value;
        } catch (Exception e) {
            throw new CodecException("JSON cannot be read as " + type.getTypeName() + ": " + e.getMessage(), e);
        }
    }

    protected abstract byte[] write(@Nullable Object value) throws Exception;

    /** @param type the declared type; {@code Object} if there is none */
    protected byte[] write(@Nullable Object value, Type type) throws Exception {
        return write(value);
    }

    protected abstract @Nullable Object read(byte[] json, Type type) throws Exception;
}
