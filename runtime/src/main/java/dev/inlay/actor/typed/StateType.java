package dev.inlay.actor.typed;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** A value that all actors of a class have in their state. Thread-safe. */
final class StateType {

    private final String key;
    private final Type type;
    private volatile boolean isReadable;

    StateType(String key, Type type) {
        this.key = key;
        this.type = type;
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

    /**
     * Writes a value as JSON. The first one is also read again: a type that can only be written would otherwise be noticed when
     * the actor is activated the next time, and its state would be lost.
     */
    byte[] write(Object value, JsonCodec codec) {
        byte[] json = codec.encode(value, type);
        if (!isReadable) {
            read(json, codec);
            isReadable = true;
        }
        return json;
    }
}
