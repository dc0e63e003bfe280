package dev.inlay.internal.encryption;

import dev.inlay.internal.support.ComponentTexts;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** A key for AES-GCM. Thread-safe. */
public final class AesKey {

    /** A {@link #fingerprint} begins with this, and ends with eight hexadecimal digits. */
    static final String FINGERPRINT_PREFIX = "inlay-key-";

    static final int FINGERPRINT_DIGITS = 8;
    static final int NONCE_BYTES = 12;
    static final int TAG_BYTES = 16;

    private static final String HMAC = "HmacSHA256";
    private static final SecureRandom RANDOM = new SecureRandom();

    private final SecretKeySpec material;
    private final byte[] nonceKey;
    private final String fingerprint;

    private AesKey(byte[] bytes) {
        this.material = new SecretKeySpec(bytes, "AES");
        this.nonceKey = hmac(bytes, "nonces", new byte[0]);
        this.fingerprint = FINGERPRINT_PREFIX
                + HexFormat.of().formatHex(hmac(bytes, "fingerprint", new byte[0]), 0, FINGERPRINT_DIGITS / 2);
    }

    /** @param text must be {@linkplain ComponentTexts#isAesKey a key} */
    public static AesKey of(String text) {
        return new AesKey(HexFormat.of().parseHex(text.strip()));
    }

    /** Names the key in the values that it encrypts, whichever secret or property has it. It does not reveal the key. */
    public String fingerprint() {
        return fingerprint;
    }

    /** @param name by which a reader finds this key */
    public Ciphertext encrypt(byte[] value, String name) {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        return encrypt(value, nonce, name);
    }

    /** The nonce is a keyed hash of the subject and the value, so it is repeated only together with both. */
    Ciphertext encryptRepeatably(String subject, byte[] value) {
        return encrypt(value, Arrays.copyOf(hmac(nonceKey, subject, value), NONCE_BYTES), fingerprint);
    }

    private Ciphertext encrypt(byte[] value, byte[] nonce, String name) {
        byte[] whole = Arrays.copyOf(nonce, NONCE_BYTES + value.length + TAG_BYTES);
        try {
            cipher(Cipher.ENCRYPT_MODE, nonce).doFinal(value, 0, value.length, whole, NONCE_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
        return new Ciphertext(whole, name);
    }

    /** Null if another key has encrypted the value, or if the value was changed since. */
    public byte @Nullable [] decrypt(Ciphertext value) {
        byte[] whole = value.bytes();
        try {
            return cipher(Cipher.DECRYPT_MODE, whole).doFinal(whole, NONCE_BYTES, whole.length - NONCE_BYTES);
        } catch (AEADBadTagException otherKey) {
            return null;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    /** @param start begins with the nonce */
    private Cipher cipher(int mode, byte[] start) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, material, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, start, 0, NONCE_BYTES));
        return cipher;
    }

    private static byte[] hmac(byte[] key, String subject, byte[] value) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            mac.update((subject.length() + ":" + subject).getBytes(StandardCharsets.UTF_8));
            return mac.doFinal(value);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(HMAC + " is not available", e);
        }
    }

    /** The fingerprint only, because the key is secret. */
    @Override
    public String toString() {
        return fingerprint;
    }
}
