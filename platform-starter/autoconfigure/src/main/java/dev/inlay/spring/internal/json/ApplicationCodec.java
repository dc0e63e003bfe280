package dev.inlay.spring.internal.json;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.json.CodecVariants;
import dev.inlay.internal.json.CodecVariants.Variant;
import dev.inlay.internal.json.TypeOutline;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Reads values with the offsets of their times, the order of their sets and all their flags. It writes what the given codec writes. */
public final class ApplicationCodec implements JsonCodec, CodecVariants {

    private final JsonCodec plain;

    /** Each is created on first use, to keep its classes out of the start. */
    private final Map<Variant, JsonCodec> variants = new ConcurrentHashMap<>();

    public ApplicationCodec(JsonCodec plain) {
        this.plain = plain;
    }

    @Override
    public byte[] encode(@Nullable Object value) {
        return plain.encode(value);
    }

    @Override
    public byte[] encode(@Nullable Object value, Type type) {
        return plain.encode(value, type);
    }

    @Override
    public <T> @Nullable T decode(byte[] json, Type type) {
        return variant(Variant.FAITHFUL).decode(json, type);
    }

    @Override
    public JsonCodec variant(Variant variant) {
        return variants.computeIfAbsent(variant, absent -> CodecVariants.of(plain, absent));
    }

    @Override
    public boolean isCustomized(Class<?> type) {
        return CodecVariants.customizes(plain, type);
    }

    @Override
    public TypeOutline outline(Type type) {
        return CodecVariants.outline(variant(Variant.FAITHFUL), type);
    }
}
