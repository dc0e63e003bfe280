package dev.inlay.component.middleware.internal;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * Converts a stream of UTF-8 text to upper case. Each character becomes one character, so {@code ß} stays as it is. A
 * character may be split between two pieces. Invalid bytes become the replacement character. Not thread-safe.
 */
final class UppercaseText {

    private final CharsetDecoder decoder = StandardCharsets.UTF_8
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .onUnmappableCharacter(CodingErrorAction.REPLACE);

    /** The first bytes of a character that continues in the next piece. */
    private ByteBuffer incomplete = ByteBuffer.allocate(0);

    /** Converts the complete characters of the next piece. */
    ByteBuffer next(ByteBuffer piece) {
        return decode(joined(piece), false);
    }

    /** Converts the remaining bytes. */
    ByteBuffer end() {
        return decode(incomplete, true);
    }

    private ByteBuffer joined(ByteBuffer piece) {
        if (!incomplete.hasRemaining()) {
            return piece;
        }
        return ByteBuffer.allocate(incomplete.remaining() + piece.remaining())
                .put(incomplete)
                .put(piece)
                .flip();
    }

    private ByteBuffer decode(ByteBuffer bytes, boolean isLast) {
        CharBuffer letters = CharBuffer.allocate(bytes.remaining() + 1);
        decoder.decode(bytes, letters, isLast);
        if (isLast) {
            decoder.flush(letters);
        }
        incomplete = ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
        StringBuilder capitals = new StringBuilder(letters.position());
        letters.flip().codePoints().map(Character::toUpperCase).forEach(capitals::appendCodePoint);
        return StandardCharsets.UTF_8.encode(CharBuffer.wrap(capitals));
    }
}
