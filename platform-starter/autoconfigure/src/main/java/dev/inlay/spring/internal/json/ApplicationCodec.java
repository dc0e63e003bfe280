package dev.inlay.spring.internal.json;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.internal.CodecVariants;
import dev.inlay.codec.internal.TypeOutline;
import dev.inlay.codec.internal.ValueComparison;
import dev.inlay.spring.InlayProperties;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Applies {@code inlay.exact-json} to a codec. That only changes how values are read, so other readers of the data are not affected. */
public final class ApplicationCodec implements JsonCodec, CodecVariants {

    /** For each type. One that keeps its times as text or as instants must not be read twice for ever. */
    private static final int MAX_COMPARISONS = 10;

    private final JsonCodec plain;
    private final boolean isExact;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private final Map<String, Integer> comparisons = new ConcurrentHashMap<>();
    private volatile @Nullable JsonCodec faithful;

    private ApplicationCodec(JsonCodec plain, boolean isExact) {
        this.plain = plain;
        this.isExact = isExact;
    }

    public static JsonCodec of(JsonCodec plain, @Nullable InlayProperties properties) {
        if (properties == null || Boolean.FALSE.equals(properties.exactJson())) {
            return plain;
        }
        return new ApplicationCodec(plain, properties.exactJson() != null);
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
        if (isExact) {
            return faithful().decode(json, type);
        }
        T value = plain.decode(json, type);
        if (!hasWarned.get() && hasOffset(json) && isHarmed(value, json, type) && !hasWarned.getAndSet(true)) {
            LoggerFactory.getLogger(ApplicationCodec.class)
                    .warn(
                            "A value of {} is not read as it was written: times are converted to UTC, which can change their day. Set"
                                    + " inlay.defaults=2 or inlay.exact-json=true to keep their offsets, or inlay.exact-json=false to"
                                    + " keep the conversion (see docs/starter.md#exact-values)",
                            type.getTypeName());
        }
        return value;
    }

    /** Whether the document has a text such as {@code +01:00}. */
    private static boolean hasOffset(byte[] json) {
        for (int i = 3; i < json.length; i++) {
            if (json[i] == ':' && json[i - 1] != '"' && (json[i - 3] == '+' || json[i - 3] == '-')) {
                return true;
            }
        }
        return false;
    }

    private boolean isHarmed(@Nullable Object value, byte[] json, Type type) {
        if (comparisons.getOrDefault(type.getTypeName(), 0) >= MAX_COMPARISONS) {
            return false;
        }
        comparisons.merge(type.getTypeName(), 1, Integer::sum);
        try {
            return ValueComparison.loss(faithful().decode(json, type), value, plain) != null;
        } catch (RuntimeException noEvidence) {
            return false;
        }
    }

    /** Created on first use, to keep its classes out of the start. Two threads may each create one. */
    private JsonCodec faithful() {
        JsonCodec codec = faithful;
        if (codec == null) {
            codec = variant(Variant.FAITHFUL);
            faithful = codec;
        }
        return codec;
    }

    @Override
    public JsonCodec variant(Variant variant) {
        return CodecVariants.of(plain, variant);
    }

    @Override
    public boolean isCustomized(Class<?> type) {
        return CodecVariants.customizes(plain, type);
    }

    @Override
    public TypeOutline outline(Type type) {
        return CodecVariants.outline(plain, type);
    }
}
