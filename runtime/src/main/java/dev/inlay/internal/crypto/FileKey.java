package dev.inlay.internal.crypto;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The key of one message, and the keys that are derived from it. */
final class FileKey {

    static final int NONCE_PREFIX_SIZE = 7;

    private static final int SIZE = 32;
    private static final String HMAC = "HmacSHA256";
    private static final SecureRandom RANDOM = new SecureRandom();

    private final byte[] key;
    private final byte[] noncePrefix;

    private FileKey(byte[] key, byte[] noncePrefix) {
        this.key = key;
        this.noncePrefix = noncePrefix;
    }

    static FileKey random() {
        return new FileKey(randomBytes(SIZE), randomBytes(NONCE_PREFIX_SIZE));
    }

    /**
     * Takes a random key in place of one that could not be unwrapped, so that the message fails as one with a wrong signature does. With a
     * constant in its place, anybody could write a message that passes.
     */
    static FileKey unwrapped(byte[] key, byte[] noncePrefix) {
        byte[] substitute = randomBytes(SIZE);
        return new FileKey(key.length == SIZE ? key : substitute, noncePrefix);
    }

    private static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    /** A copy, which a provider may erase. */
    byte[] bytes() {
        return key.clone();
    }

    byte[] noncePrefix() {
        return noncePrefix;
    }

    byte[] sign(byte[] header) {
        return hmac(derive(new byte[SIZE], "header"), header);
    }

    byte[] payloadKey() {
        return derive(noncePrefix, "payload");
    }

    /** HKDF with SHA-256 (RFC 5869) for one block of output. The JDK has it from version 25. */
    private byte[] derive(byte[] salt, String info) {
        return hmac(hmac(salt, key), (info + '\1').getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] hmac(byte[] key, byte[] message) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return mac.doFinal(message);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM has no " + HMAC, e);
        }
    }
}
