package dev.inlay.internal.crypto;

import dev.inlay.crypto.DataCipher;
import dev.inlay.error.CryptoError;
import dev.inlay.error.InlayException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.util.Arrays;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts or decrypts the data of one message, a segment at a time. The nonce of a segment has its number and says whether it is the last,
 * so a full segment waits until more input or the end follows. Not thread-safe.
 */
final class Segments {

    /** The plaintext of each segment but the last. */
    static final int SIZE = 64 << 10;

    private static final String AES_GCM = "AES/GCM/NoPadding";
    private static final int TAG_SIZE = 16;
    private static final int NONCE_SIZE = 12;
    private static final long MAX_NUMBER = 0xffff_ffffL;
    private static final byte[] NOTHING = {};

    private final boolean encrypts;
    private final boolean isAes;
    private final Cipher cipher;
    private final SecretKeySpec key;
    private final byte[] noncePrefix;

    /** Goes out with the first segment: if the input failed after a header alone, that would be a valid empty message. */
    private byte[] header;

    private byte[] pending = NOTHING;
    private int pendingSize;
    private long number;

    private Segments(boolean encrypts, FileKey fileKey, DataCipher algorithm, byte[] header)
            throws GeneralSecurityException {
        this.encrypts = encrypts;
        this.isAes = algorithm == DataCipher.AES_GCM;
        this.cipher = isAes ? aesGcm() : Cipher.getInstance("ChaCha20-Poly1305");
        this.key = new SecretKeySpec(fileKey.payloadKey(), isAes ? "AES" : "ChaCha20");
        this.noncePrefix = fileKey.noncePrefix();
        this.header = header;
    }

    /** A sidecar has this provider, because its JVM does not use the processor's AES instructions. */
    private static Cipher aesGcm() throws GeneralSecurityException {
        Provider fast = Security.getProvider("AmazonCorrettoCryptoProvider");
        return fast == null ? Cipher.getInstance(AES_GCM) : Cipher.getInstance(AES_GCM, fast);
    }

    static Segments encrypting(FileKey key, DataCipher algorithm, byte[] header) throws GeneralSecurityException {
        return new Segments(true, key, algorithm, header);
    }

    static Segments decrypting(FileKey key, DataCipher algorithm) throws GeneralSecurityException {
        return new Segments(false, key, algorithm, NOTHING);
    }

    /** Consumes input until there is output. Null if the input is used up. */
    byte @Nullable [] next(ByteBuffer input) {
        int count = Math.min(input.remaining(), inputSize() - pendingSize);
        if (pendingSize + count > pending.length) {
            pending = Arrays.copyOf(pending, Math.min(inputSize(), Math.max(pendingSize + count, 2 * pending.length)));
        }
        input.get(pending, pendingSize, count);
        pendingSize += count;
        return input.hasRemaining() ? process(false) : null;
    }

    /** The output that is left at the end of the input. An empty message has no segment. */
    byte[] last() {
        return pendingSize == 0 ? header : process(true);
    }

    /** The output for an input that is all there is. */
    byte[] all(ByteBuffer input) {
        long tags = TAG_SIZE * (((long) input.remaining() + inputSize() - 1) / inputSize());
        // A last segment that is shorter than a tag must not take room from the others.
        long size = encrypts
                ? header.length + tags + input.remaining()
                : Math.max(input.remaining() - tags, input.remaining() / inputSize() * (long) SIZE);
        ByteBuffer output = ByteBuffer.allocate(Math.toIntExact(size));
        for (byte[] part = next(input); part != null; part = next(input)) {
            output.put(part);
        }
        return output.put(last()).array();
    }

    private int inputSize() {
        return encrypts ? SIZE : SIZE + TAG_SIZE;
    }

    private byte[] process(boolean isLast) {
        if (number > MAX_NUMBER) {
            throw InlayException.of(CryptoError.INVALID_REQUEST, "input stream is too large");
        } else if (!encrypts && pendingSize < TAG_SIZE) {
            throw notAuthentic();
        }
        byte[] nonce = ByteBuffer.allocate(NONCE_SIZE)
                .put(noncePrefix)
                .putInt((int) number)
                .put((byte) (isLast ? 1 : 0))
                .array();
        byte[] output = Arrays.copyOf(header, header.length + pendingSize + (encrypts ? TAG_SIZE : -TAG_SIZE));
        try {
            cipher.init(
                    encrypts ? Cipher.ENCRYPT_MODE : Cipher.DECRYPT_MODE,
                    key,
                    isAes ? new GCMParameterSpec(TAG_SIZE * Byte.SIZE, nonce) : new IvParameterSpec(nonce));
            cipher.doFinal(pending, 0, pendingSize, output, header.length);
        } catch (BadPaddingException e) {
            throw notAuthentic();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JVM cannot apply " + cipher.getAlgorithm(), e);
        }
        header = NOTHING;
        pendingSize = 0;
        number++;
        return output;
    }

    private InlayException notAuthentic() {
        return InlayException.of(CryptoError.INVALID_SEGMENT, number);
    }
}
