package dev.inlay.internal.event;

import java.util.Base64;

/** Reads binary data of events as Dapr does, which allows the line breaks that MIME encoders write. */
public final class Base64Data {

    private Base64Data() {}

    /** @throws IllegalArgumentException for any other character that is not base64; Java's MIME decoder would skip it */
    public static byte[] decode(String text) {
        return Base64.getDecoder().decode(text.replace("\r", "").replace("\n", ""));
    }
}
