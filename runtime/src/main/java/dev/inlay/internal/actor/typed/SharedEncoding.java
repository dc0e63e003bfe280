package dev.inlay.internal.actor.typed;

import dev.inlay.codec.JsonCodec;
import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes an object once if a method returns what it has in its state. Serves the end of one call, during which nobody may change the
 * object. Not thread-safe.
 */
final class SharedEncoding implements JsonCodec {

    private final JsonCodec codec;
    private final JsonCodec results;
    private final List<HeldValue> state;
    private @Nullable Encoded first;

    private record Encoded(@Nullable Object value, Type type, byte[] json) {}

    /** @param codec for the state, which accepts fewer values than that for results */
    SharedEncoding(JsonCodec codec, JsonCodec results, List<HeldValue> state) {
        this.codec = codec;
        this.results = results;
        this.state = state;
    }

    @Override
    public byte[] encode(@Nullable Object value) {
        return results.encode(value);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // equal objects can have different JSON
    public byte[] encode(@Nullable Object value, Type type) {
        if (!isState(value, type)) {
            return results.encode(value, type);
        } else if (first == null) {
            first = new Encoded(value, type, codec.encode(value, type));
            return first.json();
        }
        // A copy, because a caller that asks for bytes gets the array of the response, and may change it.
        return first.value() == value && first.type().equals(type)
                ? first.json().clone()
                : codec.encode(value, type);
    }

    private boolean isState(@Nullable Object value, Type type) {
        for (int i = 0; i < state.size(); i++) {
            if (state.get(i).has(value, type)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public <T> @Nullable T decode(byte[] json, Type type) {
        return codec.decode(json, type);
    }
}
