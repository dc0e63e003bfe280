package dev.inlay.internal.cluster.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.internal.text.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.stream.IntStream;

/**
 * A hash of a set of texts. It is that of a Bloom filter, because a scan of Redis has no order and may repeat keys. Not thread-safe.
 */
final class Fingerprint {

    /** Of a million texts, a changed one is missed less than once in a billion times. */
    private static final int BITS = 1 << 26;

    private final byte[] filter = new byte[BITS / Byte.SIZE];
    private final MessageDigest digest = Sha256.digest();

    void add(String text) {
        ByteBuffer hash = ByteBuffer.wrap(digest.digest(text.getBytes(UTF_8)));
        while (hash.hasRemaining()) {
            int bit = hash.getInt() & (BITS - 1);
            filter[bit / Byte.SIZE] |= (byte) (1 << (bit % Byte.SIZE));
        }
    }

    boolean containsAll(Fingerprint other) {
        return IntStream.range(0, filter.length).allMatch(index -> (other.filter[index] & ~filter[index]) == 0);
    }

    String hex() {
        return HexFormat.of().formatHex(digest.digest(filter));
    }
}
