package dev.inlay.codec.internal;

import dev.inlay.codec.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Marks what {@link CodecVariants.Variant#NEUTRAL} has written, as {@code ["@neutral",{"value":…}]}. A mapper would read an object with unknown
 * properties as an empty one. A list of a text and an object fits no bean, map, scalar or typed list, so an earlier release cannot misread it.
 */
public final class NeutralJson {

    private static final byte[] START = "[\"@neutral\",{\"value\":".getBytes(StandardCharsets.UTF_8);

    private NeutralJson() {}

    public static byte[] mark(byte[] json) {
        byte[] marked = Arrays.copyOf(START, START.length + json.length + 2);
        System.arraycopy(json, 0, marked, START.length, json.length);
        marked[marked.length - 2] = '}';
        marked[marked.length - 1] = ']';
        return marked;
    }

    /** Null if the document has no mark. */
    public static byte @Nullable [] valueOf(byte[] document) {
        int end = document.length - 2;
        if (end <= START.length || !Arrays.equals(document, 0, START.length, START, 0, START.length)) {
            return null;
        }
        byte[] value = Arrays.copyOfRange(document, START.length, end);
        return JsonText.isDocument(value) ? value : null;
    }
}
