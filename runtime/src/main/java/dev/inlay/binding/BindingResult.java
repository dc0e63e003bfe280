package dev.inlay.binding;

import dev.inlay.binding.internal.BindingData;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.internal.event.ContentType;
import java.lang.reflect.Type;
import java.nio.charset.Charset;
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
        byte[] bytes = data instanceof CharSequence text
                ? text.toString().getBytes(charset(metadata))
                : BindingData.encode(data, json);
        return new BindingResult(bytes, Map.copyOf(metadata), json);
    }

    /** The data as they are; not a copy. */
    public byte[] bytes() {
        return bytes;
    }

    /** The data as text, in the charset of the metadata {@code Content-Type}; in UTF-8 if that names no known charset. */
    public String text() {
        return new String(bytes, charset(metadata));
    }

    private static Charset charset(Map<String, String> metadata) {
        String name = metadata.entrySet().stream()
                .filter(entry -> entry.getKey().equalsIgnoreCase("Content-Type"))
                .map(entry -> ContentType.of(entry.getValue()).charset())
                .findFirst()
                .orElse("");
        try {
            return name.isEmpty() ? StandardCharsets.UTF_8 : Charset.forName(name);
        } catch (IllegalArgumentException unknown) {
            return StandardCharsets.UTF_8;
        }
    }

    /**
     * The data, read from JSON; null if there are none. {@code byte[]} gets {@link #bytes()}, and {@code String} gets {@link #text()}.
     *
     * @throws dev.inlay.codec.CodecException if they cannot be read as this type
     */
    public <T> @Nullable T as(Class<T> type) {
        return BindingData.decode(bytesFor(type), type, json);
    }

    /** As {@link #as(Class)}, for a generic type. */
    public <T> @Nullable T as(TypeRef<T> type) {
        return BindingData.decode(bytesFor(type.type()), type.type(), json);
    }

    /** Text and JSON are decoded from UTF-8. */
    private byte[] bytesFor(Type type) {
        return type == byte[].class || charset(metadata).equals(StandardCharsets.UTF_8)
                ? bytes
                : text().getBytes(StandardCharsets.UTF_8);
    }

    /** What the binding reports besides the data, as the {@code statusCode} of HTTP. */
    public Map<String, String> metadata() {
        return metadata;
    }
}
