package dev.inlay.internal.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads text that people have saved: UTF-8 and UTF-16, with or without a byte order mark. Line ends stay as they are.
 */
public final class TextFiles {

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private TextFiles() {}

    /** The text of a file; see {@link #decode}. */
    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /**
     * The text without its byte order mark. A code page is refused, because nothing says which one it is, and a wrong guess would
     * change a password.
     *
     * @throws IOException with the line and the encoding, but without any of the text
     */
    public static String decode(byte[] content) throws IOException {
        Charset charset = charsetOf(content);
        CharBuffer text = CharBuffer.allocate(content.length);
        boolean isBroken = charset.newDecoder()
                .decode(ByteBuffer.wrap(content), text, true)
                .isError();
        text.flip();
        if (isBroken) {
            long line = text.chars().filter(character -> character == '\n').count() + 1;
            String problem = charset.equals(StandardCharsets.UTF_8)
                    ? "is not UTF-8, but probably Windows-1252 or another code page"
                    : "is not valid " + charset.name();
            throw new IOException("line " + line + " " + problem + "; save the file as UTF-8");
        }
        return withoutMark(text.toString());
    }

    /** Like {@link #decode}, but takes a code page for Windows-1252. For text of which the ASCII matters, such as PEM. */
    public static String decodeLeniently(byte[] content) {
        try {
            return decode(content);
        } catch (IOException notUnicode) {
            Charset charset = charsetOf(content);
            return withoutMark(new String(
                    content, charset.equals(StandardCharsets.UTF_8) ? Charset.forName("windows-1252") : charset));
        }
    }

    /** Without a byte order mark, UTF-16 shows in the zero byte of the first character. */
    private static Charset charsetOf(byte[] content) {
        if (content.length < 2) {
            return StandardCharsets.UTF_8;
        }
        int first = Byte.toUnsignedInt(content[0]);
        int second = Byte.toUnsignedInt(content[1]);
        if ((first == 0xFF && second == 0xFE) || (first != 0 && second == 0)) {
            boolean isWide = content.length >= 4 && content[2] == 0 && content[3] == 0;
            return isWide ? Charset.forName("UTF-32LE") : StandardCharsets.UTF_16LE;
        }
        if (first == 0 && second == 0) {
            return Charset.forName("UTF-32BE");
        }
        return (first == 0xFE && second == 0xFF) || first == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }

    private static String withoutMark(String text) {
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }
}
