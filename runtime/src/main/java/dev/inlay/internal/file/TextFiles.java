package dev.inlay.internal.file;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Reads text that people have saved: UTF-8, or UTF-16 with a byte order mark. Line ends stay as they are. */
public final class TextFiles {

    private static final String CURE = "; save the file as UTF-8";

    private TextFiles() {}

    /** The text of a file; see {@link #decode}. */
    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /**
     * The text without its byte order mark. A code page is refused, because nothing says which one it is, and a wrong guess would
     * change a password.
     *
     * @throws IOException without any of the text
     */
    public static String decode(byte[] content) throws IOException {
        String text;
        try {
            text = new UnicodeReader(new ByteArrayInputStream(content)).readAllAsString();
        } catch (CharacterCodingException e) {
            throw new IOException("it is not UTF-8, but probably Windows-1252 or another code page" + CURE);
        }
        if (text.indexOf(0) >= 0) {
            throw new IOException("it is not UTF-8, but probably UTF-16 without a byte order mark" + CURE);
        }
        return text;
    }
}
