package dev.inlay.internal.json;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.json.CodecVariants.Variant;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes a value, reads it back, and says what it has lost. Each block decides with this whether it accepts a value. Thread-safe. */
public final class RoundTrips {

    public static final String UNREADABLE = " cannot be read from its JSON";

    /** @param loss null if the value arrives as it was sent */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    public record Draft(
            byte[] json, Variant writer, @Nullable String loss) {

        public boolean isReadable() {
            return !UNREADABLE.equals(loss);
        }
    }

    /** Each is created on first use, to keep its classes out of the start. */
    private final Map<Variant, JsonCodec> codecs = new ConcurrentHashMap<>();

    private final Function<Variant, JsonCodec> derive;
    private final Variant reading;

    public RoundTrips(JsonCodec application, Variant reading) {
        this.derive = variant -> CodecVariants.of(application, variant);
        this.reading = reading;
    }

    public JsonCodec codec(Variant variant) {
        return codecs.computeIfAbsent(variant, derive);
    }

    public JsonCodec reader() {
        return codec(reading);
    }

    /**
     * The value as the mapper writes it, with the additions of {@link Variant#EXTENDED} only if it would not arrive without them.
     *
     * @throws CodecException if the mapper cannot write it
     */
    public Draft inFormatOfMapper(Object value, Type type) {
        Draft without = draft(value, type, Variant.PLAIN, reading);
        if (without.loss() == null) {
            return without;
        }
        Draft with;
        try {
            with = draft(value, type, Variant.EXTENDED, reading);
        } catch (CodecException writableOnlyOnce) {
            return without;
        }
        // An iterator is empty when it is written again.
        boolean isBetter = with.isReadable()
                && !Objects.equals(with.loss(), without.loss())
                && with.json().length > without.json().length;
        return with.loss() == null || isBetter ? with : without;
    }

    /** The value as a neutral variant writes and reads it, without a mark; null if that cannot write it. */
    public @Nullable Draft inNeutralFormat(Object value, Type type, Variant neutral) {
        try {
            return draft(value, type, neutral, neutral);
        } catch (CodecException unwritable) {
            return null;
        }
    }

    Draft draft(Object value, Type type, Variant writer, Variant reader) {
        byte[] json = withReadableNumbers(codec(writer).encode(value, type), type);
        return new Draft(json, writer, loss(value, json, type, reader));
    }

    /**
     * A mapper writes numbers of any length, but does not read them, so no type vouches for its values.
     *
     * @throws CodecException if the JSON has a number that is too long
     */
    byte[] withReadableNumbers(byte[] json, Type type) {
        String number = JsonNumbers.overlong(json);
        if (number != null && !readsNumber(number) && readsNumber("1")) {
            throw new CodecException(
                    type.getTypeName() + " has a number of " + number.length()
                            + " characters, which is more than the mapper reads (cure: round it, as with MathContext.DECIMAL128, or store it as a String)",
                    new IllegalArgumentException("the value could not be read again"));
        }
        return json;
    }

    private boolean readsNumber(String number) {
        try {
            return reader().decode(number.getBytes(StandardCharsets.US_ASCII), BigDecimal.class) != null;
        } catch (CodecException unreadable) {
            return false;
        }
    }

    /** What the {@link #reader} loses of the value in this JSON; null if nothing. */
    public @Nullable String loss(Object value, byte[] json, Type type) {
        return loss(value, json, type, reading);
    }

    private @Nullable String loss(Object value, byte[] json, Type type, Variant reader) {
        try {
            return ValueComparison.loss(value, codec(reader).decode(json, type), codec(Variant.PLAIN));
        } catch (RuntimeException e) {
            // Its message may quote the value.
            return UNREADABLE;
        }
    }

    /** The loss with its cure. */
    public static String problem(Type type, String loss) {
        return type.getTypeName() + loss
                + " (cure: "
                + (loss.equals(UNREADABLE)
                        ? "give each class a constructor that Jackson can use, and make an abstract type sealed or give it @JsonTypeInfo; "
                        : "")
                + "use records and java.time, or give each field a getter with its name, and declare the exact types instead of Object or a superclass; mark a field that need not arrive with @JsonIgnore)";
    }

    public static CodecException refusal(Type type, String loss) {
        return new CodecException(
                problem(type, loss), new IllegalArgumentException("the value would not arrive as it was sent"));
    }
}
