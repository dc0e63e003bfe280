package dev.inlay.binding;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.internal.support.BindingData;
import dev.inlay.internal.support.ContentType;
import java.lang.reflect.Type;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The response to a call of {@link BindingClient}, which can be read as bytes, as a string or as a typed value. The
 * data and the metadata are empty if the operation returns none.
 */
public final class BindingResult {

    private final byte[] bytes;
    private final Map<String, String> metadata;
    private final JsonCodec json;

    /**
     * Creates a result from the response of a binding.
     *
     * @param bytes the data, which is not copied
     * @param metadata the metadata of the response
     * @param json the codec that converts the data
     */
    public BindingResult(byte[] bytes, Map<String, String> metadata, JsonCodec json) {
        this.bytes = bytes;
        this.metadata = metadata;
        this.json = json;
    }

    /**
     * Creates a result for a mock of the client. It uses the standard JSON codec, not that of the application.
     *
     * @param data the data: a {@code byte[]}, a string, {@code null} for no data, or a value that is converted to JSON
     * @param metadata the metadata of the response
     * @return the result
     */
    public static BindingResult of(@Nullable Object data, Map<String, String> metadata) {
        JsonCodec json = JsonCodec.standard();
        byte[] bytes = data instanceof CharSequence text
                ? text.toString().getBytes(charset(metadata))
                : BindingData.encode(data, json);
        return new BindingResult(bytes, Map.copyOf(metadata), json);
    }

    /** {@return the data as bytes, without copying them} */
    public byte[] bytes() {
        return bytes;
    }

    /**
     * Returns the data as a string. The charset is that of the metadata {@code Content-Type}, or UTF-8 if that names no
     * known charset.
     *
     * @return the decoded data
     */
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
     * Converts the data from JSON. For {@code byte[]} the result is that of {@link #bytes()}, and for {@code String} it
     * is that of {@link #text()}.
     *
     * @param <T> the type of the value
     * @param type the type to which the data is converted
     * @return the value, or {@code null} if there is no JSON to convert
     * @throws dev.inlay.codec.CodecException if the data cannot be converted to the type
     */
    public <T> @Nullable T as(Class<T> type) {
        return BindingData.decode(bytesFor(type), type, json);
    }

    /**
     * Converts the data from JSON. For {@code byte[]} the result is that of {@link #bytes()}, and for {@code String} it
     * is that of {@link #text()}.
     *
     * @param <T> the type of the value
     * @param type the type to which the data is converted
     * @return the value, or {@code null} if there is no JSON to convert
     * @throws dev.inlay.codec.CodecException if the data cannot be converted to the type
     */
    public <T> @Nullable T as(TypeRef<T> type) {
        return BindingData.decode(bytesFor(type.type()), type.type(), json);
    }

    /** Text and JSON are decoded from UTF-8. */
    private byte[] bytesFor(Type type) {
        return type == byte[].class || charset(metadata).equals(StandardCharsets.UTF_8)
                ? bytes
                : text().getBytes(StandardCharsets.UTF_8);
    }

    /** {@return the information that the binding reports besides the data, such as the {@code statusCode} of HTTP} */
    public Map<String, String> metadata() {
        return metadata;
    }
}
