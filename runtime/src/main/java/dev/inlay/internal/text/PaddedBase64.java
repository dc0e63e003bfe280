package dev.inlay.internal.text;

import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Base64 as Dapr reads it: the padding is required, line breaks are ignored, and no other character is. */
public final class PaddedBase64 {

    private PaddedBase64() {}

    /** Null if the text is not base64. */
    public static byte @Nullable [] decode(byte[] text) {
        byte[] joined = new byte[text.length];
        int length = 0;
        for (byte character : text) {
            if (character != '\r' && character != '\n') {
                joined[length++] = character;
            }
        }
        if (length % 4 != 0) {
            return null;
        }
        try {
            return Base64.getDecoder().decode(length == text.length ? text : Arrays.copyOf(joined, length));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
