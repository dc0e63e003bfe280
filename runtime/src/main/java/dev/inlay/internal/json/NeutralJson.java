package dev.inlay.internal.json;

import dev.inlay.internal.json.CodecVariants.Variant;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Marks what {@link CodecVariants.Variant#NEUTRAL} has written, as {@code ["@neutral",{"value":…}]}. A mapper would read an object with unknown
 * properties as an empty one. A list of a text and an object fits no bean, map, scalar or typed list, so an earlier release cannot misread it.
 * {@link CodecVariants.Variant#NEUTRAL_COMPLETE} has the mark {@code @complete}, so that a replay reads no more of an older value than its first run did.
 */
public final class NeutralJson {

    private static final byte[] NEUTRAL = "[\"@neutral\",{\"value\":".getBytes(StandardCharsets.UTF_8);
    private static final byte[] COMPLETE = "[\"@complete\",{\"value\":".getBytes(StandardCharsets.UTF_8);

    private NeutralJson() {}

    public static byte[] mark(byte[] json, Variant writer) {
        byte[] start = writer == Variant.NEUTRAL ? NEUTRAL : COMPLETE;
        byte[] marked = Arrays.copyOf(start, start.length + json.length + 2);
        System.arraycopy(json, 0, marked, start.length, json.length);
        marked[marked.length - 2] = '}';
        marked[marked.length - 1] = ']';
        return marked;
    }

    /** Null if the document has no mark. */
    public static byte @Nullable [] valueOf(byte[] document) {
        byte[] start = begins(document, COMPLETE) ? COMPLETE : NEUTRAL;
        if (!begins(document, start)) {
            return null;
        }
        byte[] value = Arrays.copyOfRange(document, start.length, document.length - 2);
        return JsonText.isDocument(value) ? value : null;
    }

    /** For a document that has a mark. */
    public static Variant readerOf(byte[] document) {
        return begins(document, COMPLETE) ? Variant.NEUTRAL_COMPLETE : Variant.NEUTRAL;
    }

    private static boolean begins(byte[] document, byte[] start) {
        return document.length - 2 > start.length && Arrays.equals(document, 0, start.length, start, 0, start.length);
    }
}
