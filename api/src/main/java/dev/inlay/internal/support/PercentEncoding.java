package dev.inlay.internal.support;

import dev.inlay.message.MethodPath;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Encodes and decodes parts of URLs. Invalid sequences stay unchanged when they are decoded.
 *
 * <p>The charset says which bytes the characters stand for that are not encoded, although they should be: {@code ISO_8859_1} for
 * text from a request line, in which each character is one byte, otherwise {@code UTF_8}.
 */
public final class PercentEncoding {

    private PercentEncoding() {}

    /** Encodes text as one segment of a path. That includes {@code ;}, at which Java servers cut a segment off. */
    public static String encodeSegment(String text) {
        String encoded = MethodPath.encode(text, false);
        return encoded.replace("/", "%2F").replace(";", "%3B");
    }

    /** Decodes a part of a path, in which {@code +} is a plus sign. */
    public static String decodePath(String text, Charset charset) {
        return text.indexOf('%') < 0 ? text : decode(text.getBytes(charset), false);
    }

    /** Decodes a part of a query, in which {@code +} is a space. */
    public static String decodeQuery(String text, Charset charset) {
        return text.indexOf('%') < 0 && text.indexOf('+') < 0 ? text : decode(text.getBytes(charset), true);
    }

    private static String decode(byte[] text, boolean plusIsSpace) {
        ByteArrayOutputStream decoded = new ByteArrayOutputStream(text.length);
        for (int i = 0; i < text.length; i++) {
            if (isEncoded(text, i)) {
                decoded.write(Character.digit(text[i + 1], 16) << 4 | Character.digit(text[i + 2], 16));
                i += 2;
            } else {
                decoded.write(plusIsSpace && text[i] == '+' ? ' ' : text[i]);
            }
        }
        return decoded.toString(StandardCharsets.UTF_8);
    }

    /** Whether there is a percent sign with two hexadecimal digits at an index. */
    public static boolean isEncoded(byte[] text, int index) {
        return text[index] == '%'
                && index + 2 < text.length
                && Character.digit(text[index + 1], 16) >= 0
                && Character.digit(text[index + 2], 16) >= 0;
    }
}
