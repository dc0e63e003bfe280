package dev.inlay.spring.internal.json;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.json.CodecVariants;
import dev.inlay.internal.json.TypeOutline;
import dev.inlay.spring.InlayProperties.Mapper;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * Writes with one codec, and also reads what another has written.
 *
 * <p>The wrong codec seldom fails: it skips {@code customer_name} as an unknown property, or takes milliseconds for seconds.
 * So the value is written again, and the codec that reproduces more of the document wins. That works for every setting,
 * module and annotation. In a tie the writing codec wins.
 */
public final class TwoFormatCodec implements JsonCodec, CodecVariants {

    private final JsonCodec writer;
    private final Supplier<JsonCodec> other;
    private final boolean formatsDiffer;

    private TwoFormatCodec(JsonCodec writer, Supplier<JsonCodec> other, boolean formatsDiffer) {
        this.writer = writer;
        this.other = other;
        this.formatsDiffer = formatsDiffer;
    }

    /** The value of {@code inlay.json-mapper}; null if it is not set. */
    public static @Nullable Mapper chosenWriter(Environment environment) {
        return Binder.get(environment).bind("inlay.json-mapper", Mapper.class).orElse(null);
    }

    /** Reads the formats of the standard codec and of the application's. */
    public static JsonCodec of(Mapper writer, JsonCodec standard, JsonCodec application) {
        return writer == Mapper.STANDARD
                ? new TwoFormatCodec(standard, () -> application, true)
                : new TwoFormatCodec(application, () -> standard, true);
    }

    /**
     * The standard codec, with another that has the same format but can read more classes. That one is created when the
     * standard codec first fails.
     */
    public static JsonCodec standardWithFallback(Supplier<JsonCodec> fallback) {
        return new TwoFormatCodec(JsonCodec.standard(), SingletonSupplier.of(fallback), false);
    }

    @Override
    public byte[] encode(@Nullable Object value) {
        return writer.encode(value);
    }

    @Override
    public byte[] encode(@Nullable Object value, Type type) {
        return writer.encode(value, type);
    }

    @Override
    public <T> @Nullable T decode(byte[] json, Type type) {
        T value;
        try {
            value = writer.decode(json, type);
        } catch (CodecException failure) {
            try {
                T alternative = other.get().decode(json, type);
                if (!formatsDiffer || isOfTheOther(json, alternative, type)) {
                    return alternative;
                }
            } catch (CodecException second) {
                failure.addSuppressed(second);
            }
            throw failure;
        }
        return formatsDiffer ? moreComplete(value, json, type) : value;
    }

    /** False if the other codec has only succeeded because it skips what the writer has rejected. */
    private boolean isOfTheOther(byte[] json, @Nullable Object alternative, Type type) {
        JsonOutline original = JsonOutline.of(json);
        JsonOutline ofOther = JsonOutline.of(other.get().encode(alternative, type));
        if (ofOther.paths().containsAll(original.paths())) {
            return true;
        }
        try {
            return original.compareCopies(ofOther, JsonOutline.of(writer.encode(alternative, type))) > 0;
        } catch (CodecException writerCannotHaveWrittenIt) {
            return true;
        }
    }

    private <T> @Nullable T moreComplete(@Nullable T value, byte[] json, Type type) {
        try {
            byte[] copy = writer.encode(value, type);
            if (Arrays.equals(copy, json)) {
                return value;
            }
            T alternative = other.get().decode(json, type);
            JsonOutline original = JsonOutline.of(json);
            JsonOutline ofWriter = JsonOutline.of(copy);
            JsonOutline ofOther = JsonOutline.of(other.get().encode(alternative, type));
            int advantage = original.compareCopies(ofOther, ofWriter);
            if (advantage == 0 && ofOther.equals(original)) {
                // A class with @JsonAnySetter keeps everything with both codecs, but only one fills its properties.
                return ofWriter.paths()
                                .containsAll(JsonOutline.of(writer.encode(alternative, type))
                                        .paths())
                        ? value
                        : alternative;
            }
            return advantage > 0 ? alternative : value;
        } catch (CodecException noEvidence) {
            return value;
        }
    }

    @Override
    public JsonCodec variant(Variant variant) {
        return new TwoFormatCodec(
                CodecVariants.of(writer, variant),
                SingletonSupplier.of(() -> CodecVariants.of(other.get(), variant)),
                formatsDiffer);
    }

    @Override
    public boolean isCustomized(Class<?> type) {
        return CodecVariants.customizes(writer, type);
    }

    @Override
    public TypeOutline outline(Type type) {
        return CodecVariants.outline(writer, type);
    }
}
