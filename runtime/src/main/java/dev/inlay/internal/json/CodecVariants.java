package dev.inlay.internal.json;

import dev.inlay.codec.JsonCodec;
import java.lang.reflect.Type;

/** Derives codecs that lose less of a value from a mapper, which stays as it is. A codec that the application has written has no variants. */
public interface CodecVariants {

    /** Only {@link #EXTENDED} and the neutral ones write other JSON than the mapper. */
    enum Variant {
        /** The mapper itself. */
        PLAIN,
        /**
         * Reads sets in their order, all offsets, a flag such as {@code isPaid}, and what {@link #EXTENDED} adds. Histories are replayed with it,
         * so it must not read more.
         */
        EXACT,
        /** Also reads a final field that has a getter, which Jackson 3 would skip, and all digits of the numbers in a tree. */
        COMPLETE,
        /** The same, but converts times to the time zone of a mapper that has one. */
        FAITHFUL,
        /** Writes the regions of time zones, the names of {@link SealedTypes}, and {@link MarkedDecimals}. Not for reading. */
        EXTENDED,
        /**
         * Writes and reads the additions, and does without the settings that lose something, such as the formats of times and numbers. It keeps
         * the names of properties, and all that may hide a secret: visibility, mix-ins, and the serializers of texts and of the application's classes.
         */
        NEUTRAL,
        /** The same, and reads what {@link #COMPLETE} does. */
        NEUTRAL_COMPLETE;

        /** Whether it reads what {@link #COMPLETE} adds. */
        public boolean isComplete() {
            return this == COMPLETE || this == FAITHFUL || this == NEUTRAL_COMPLETE;
        }
    }

    /** May copy the mapper, so the caller keeps the result. */
    JsonCodec variant(Variant variant);

    /** Whether a serializer or a mix-in decides what is written of this class. */
    boolean isCustomized(Class<?> type);

    /** How the mapper reads this type. */
    TypeOutline outline(Type type);

    /** False for a codec that the application has written. */
    static boolean exist(JsonCodec codec) {
        return codec instanceof GuardedCodec guarded ? exist(guarded.unguarded()) : codec instanceof CodecVariants;
    }

    static JsonCodec of(JsonCodec codec, Variant variant) {
        if (codec instanceof GuardedCodec guarded) {
            return new GuardedCodec(of(guarded.unguarded(), variant));
        }
        return codec instanceof CodecVariants variants ? variants.variant(variant) : codec;
    }

    static boolean customizes(JsonCodec codec, Class<?> type) {
        if (codec instanceof GuardedCodec guarded) {
            return customizes(guarded.unguarded(), type);
        }
        return !(codec instanceof CodecVariants variants) || variants.isCustomized(type);
    }

    /** Nothing is known of a codec that the application has written. */
    static TypeOutline outline(JsonCodec codec, Type type) {
        if (codec instanceof GuardedCodec guarded) {
            return outline(guarded.unguarded(), type);
        }
        return codec instanceof CodecVariants variants ? variants.outline(type) : TypeOutline.UNKNOWN;
    }
}
