package dev.inlay.internal.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Random;
import org.bouncycastle.crypto.digests.Blake2bDigest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Blake2bTests {

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 7, 8, 63, 127, 128, 129, 255, 256, 257, 5000})
    void theHashIsThatOfBouncyCastle(int length) {
        byte[] message = new byte[length];
        new Random(length).nextBytes(message);
        Blake2bDigest expected = new Blake2bDigest(512);
        expected.update(message, 0, length);
        byte[] digest = new byte[64];
        expected.doFinal(digest, 0);
        assertThat(Blake2b.hash(message))
                .isEqualTo(
                        ByteBuffer.wrap(digest).order(ByteOrder.LITTLE_ENDIAN).getLong());
    }
}
