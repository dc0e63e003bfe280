package dev.inlay.internal.encryption;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * An encrypted value in Dapr's format: nonce, ciphertext and tag in base64, then {@code ||} and the name of the key.
 *
 * @param bytes nonce, ciphertext and tag
 * @param keyName the name of a secret, or a {@linkplain AesKey#fingerprint fingerprint}
 */
@SuppressWarnings("ArrayRecordComponent") // It is never compared.
public record Ciphertext(byte[] bytes, String keyName) {

    private static final String SEPARATOR = "||";
    private static final String MARK = SEPARATOR + AesKey.FINGERPRINT_PREFIX;
    private static final byte[] MARK_BYTES = MARK.getBytes(StandardCharsets.US_ASCII);

    /** A regular expression for the text of a value with a fingerprint. */
    public static final String PATTERN =
            "[A-Za-z0-9+/=]++\\|\\|" + AesKey.FINGERPRINT_PREFIX + "\\p{XDigit}{" + AesKey.FINGERPRINT_DIGITS + "}";

    /** Null if the value has another form. */
    public static @Nullable Ciphertext parse(byte[] value) {
        String text = new String(value, StandardCharsets.UTF_8);
        int end = text.lastIndexOf(SEPARATOR);
        if (end < 0) {
            return null;
        }
        try {
            byte[] bytes = Base64.getDecoder().decode(text.substring(0, end));
            return bytes.length < AesKey.NONCE_BYTES + AesKey.TAG_BYTES
                    ? null
                    : new Ciphertext(bytes, text.substring(end + SEPARATOR.length()));
        } catch (IllegalArgumentException notBase64) {
            return null;
        }
    }

    /** Null unless the value names its key by a fingerprint. Only the end of any other value is read, so every read can afford it. */
    public static @Nullable Ciphertext withFingerprint(byte[] value) {
        int end = value.length - AesKey.FINGERPRINT_DIGITS;
        int start = end - MARK_BYTES.length;
        return start > 0 && Arrays.equals(value, start, end, MARK_BYTES, 0, MARK_BYTES.length) ? parse(value) : null;
    }

    /** The value as it is stored, in ASCII but for the name of a secret. */
    public byte[] stored() {
        return (Base64.getEncoder().encodeToString(bytes) + SEPARATOR + keyName).getBytes(StandardCharsets.UTF_8);
    }
}
