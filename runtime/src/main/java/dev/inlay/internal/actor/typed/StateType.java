package dev.inlay.internal.actor.typed;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** A value that all actors of a class have in their state. Thread-safe. */
final class StateType {

    private final String key;
    private final Type type;
    private final boolean mayBeInField;

    StateType(String key, Type type, boolean mayBeInField) {
        this.key = key;
        this.type = type;
        this.mayBeInField = mayBeInField;
    }

    /** Whether the actor may keep the value or a part of it in a field, and so change it without asking its {@code ActorState}. */
    boolean mayBeInField() {
        return mayBeInField;
    }

    String key() {
        return key;
    }

    Type type() {
        return type;
    }

    @Nullable Object read(byte[] json, JsonCodec codec) {
        try {
            return codec.decode(json, type);
        } catch (CodecException e) {
            throw new CodecException(
                    "the value '" + key + "' in the state cannot be read as " + type.getTypeName() + ": "
                            + e.getMessage(),
                    e);
        }
    }

    byte[] write(Object value, JsonCodec codec) {
        try {
            return codec.encode(value, type);
        } catch (CodecException e) {
            throw new CodecException("the value '" + key + "' in the state cannot be saved: " + e.getMessage(), e);
        }
    }
}
