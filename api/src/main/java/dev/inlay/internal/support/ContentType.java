package dev.inlay.internal.support;

import dev.inlay.codec.CodecException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The content type of an event's data. Conversions between text and bytes fail instead of replacing a character.
 *
 * @param mediaType in lower case, without parameters; empty if it is not known
 * @param charset the value of the parameter {@code charset}; empty for UTF-8
 */
public record ContentType(String mediaType, String charset) {

    public static final ContentType JSON = new ContentType("application/json", "");
    public static final ContentType TEXT = new ContentType("text/plain", "");
    public static final ContentType BYTES = new ContentType("application/octet-stream", "");

    private static final Pattern CHARSET = Pattern.compile(";\\s*charset\\s*=\\s*\"?([^\\s;\"]+)");
    private static final Pattern BINARY = Pattern.compile("(?:image|audio|video|font)/.*"
            + "|.*[/+.-](?:octet-stream|protobuf|avro|cbor|msgpack|thrift|g?zip|pdf)(?:[/+.-].*)?");

    public static ContentType of(String header) {
        if (header.equals(JSON.mediaType)) {
            return JSON;
        }
        String lower = header.toLowerCase(Locale.ROOT);
        int end = lower.indexOf(';');
        if (end < 0) {
            return new ContentType(lower.strip(), "");
        }
        Matcher parameter = CHARSET.matcher(lower);
        String charset = parameter.find() ? parameter.group(1) : "";
        return new ContentType(lower.substring(0, end).strip(), charset.matches("utf-?8") ? "" : charset);
    }

    /** Whether both are the same type, whatever their parameters. */
    public boolean is(ContentType other) {
        return mediaType.equals(other.mediaType);
    }

    /** Whether the data are JSON by the rule of CloudEvents, which includes types such as {@code application/problem+json}. */
    public boolean isJson() {
        return mediaType.endsWith("/json") || mediaType.endsWith("+json");
    }

    /** Whether this is a well-known type whose data are not text, even if their bytes happen to be valid UTF-8. */
    public boolean isBinary() {
        return !isJson()
                && !mediaType.endsWith("+xml")
                && BINARY.matcher(mediaType).matches();
    }

    /** @throws CodecException if the charset is unknown, or does not have one of the characters */
    public byte[] encode(String text) {
        Charset encoding = encoding();
        try {
            ByteBuffer encoded = encoding.newEncoder().encode(CharBuffer.wrap(text));
            byte[] bytes = new byte[encoded.remaining()];
            encoded.get(bytes);
            return bytes;
        } catch (CharacterCodingException | UnsupportedOperationException e) {
            throw new CodecException(
                    "the text cannot be written in " + encoding
                            + " (expected: valid Unicode, and a charset in the content type that has its characters)",
                    e);
        }
    }

    /** @throws CodecException if the charset is unknown, or the bytes are not valid in it */
    public String decode(byte[] data) {
        Charset encoding = encoding();
        try {
            return encoding.newDecoder().decode(ByteBuffer.wrap(data)).toString();
        } catch (CharacterCodingException e) {
            throw new CodecException(
                    "the data are not text in " + encoding
                            + " (cure: read them as byte[], or name their charset in the content type)",
                    e);
        }
    }

    /** The text of these bytes if they mean the same in UTF-8 and in the charset; otherwise null. */
    public @Nullable String asUtf8(byte[] data) {
        try {
            String text = TEXT.decode(data);
            return charset.isEmpty() || text.equals(decode(data)) ? text : null;
        } catch (CodecException notText) {
            return null;
        }
    }

    /** Whether {@link #asUtf8} has a result. Makes no copy of ASCII. */
    public boolean isUtf8(byte[] data) {
        int bits = 0;
        for (byte b : data) {
            bits |= b;
        }
        return (bits >= 0 && charset.isEmpty()) || asUtf8(data) != null;
    }

    private Charset encoding() {
        try {
            return charset.isEmpty() ? StandardCharsets.UTF_8 : Charset.forName(charset);
        } catch (IllegalArgumentException e) {
            throw new CodecException("the content type has the unknown charset '" + charset + "' (expected: utf-8)", e);
        }
    }
}
