package dev.inlay.binding;

import dev.inlay.binding.internal.BindingData;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The response of an output binding. Data and metadata are empty if the operation has none. */
public final class BindingResult {

    private final byte[] bytes;
    private final Map<String, String> metadata;
    private final JsonCodec json;

    BindingResult(byte[] bytes, Map<String, String> metadata, JsonCodec json) {
        this.bytes = bytes;
        this.metadata = metadata;
        this.json = json;
    }

    /** Creates a result for a mock of the client, from data as the client takes them. Uses the standard codec. */
    public static BindingResult of(@Nullable Object data, Map<String, String> metadata) {
        JsonCodec json = JsonCodec.standard();
        return new BindingResult(BindingData.encode(data, json), Map.copyOf(metadata), json);
    }

    /** The data as they are; not a copy. */
    public byte[] bytes() {
        return bytes;
    }

    /** The data as UTF-8. */
    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /**
     * The data, read from JSON; null if there are none. {@code byte[]} and {@code String} get them as they are.
     *
     * @throws dev.inlay.codec.CodecException if they cannot be read as this type
     */
    public <T> @Nullable T as(Class<T> type) {
        return BindingData.decode(bytes, type, json);
    }

    /** As {@link #as(Class)}, for a generic type. */
    public <T> @Nullable T as(TypeRef<T> type) {
        return BindingData.decode(bytes, type.type(), json);
    }

    /** What the binding reports besides the data, as the {@code statusCode} of HTTP. */
    public Map<String, String> metadata() {
        return metadata;
    }
}
