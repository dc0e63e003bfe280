package dev.inlay.internal.json;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads what applications tell the runtime as tolerantly as Dapr does with Go's decoder. Not for payloads, which must stay as
 * they are.
 */
public final class AppJson {

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private AppJson() {}

    /**
     * The first value of a document; null if there is none. What follows it is ignored, and invalid UTF-8 is replaced.
     *
     * @throws CodecException if the value is invalid or has another type
     */
    public static <T> @Nullable T decode(byte[] document, Type type) {
        if (document.length == 0) {
            return null;
        }
        String text = new String(document, StandardCharsets.UTF_8);
        String json = text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
        return json.isBlank()
                ? null
                : JsonCodec.standard().decode(JsonText.compact(json.getBytes(StandardCharsets.UTF_8)), type);
    }

    /** The last value that an object has under a name in any case; null if it has none. */
    public static @Nullable Object field(Map<?, ?> object, String name) {
        Object found = null;
        for (Map.Entry<?, ?> entry : object.entrySet()) {
            if (entry.getValue() != null && name.equalsIgnoreCase(String.valueOf(entry.getKey()))) {
                found = entry.getValue();
            }
        }
        return found;
    }
}
