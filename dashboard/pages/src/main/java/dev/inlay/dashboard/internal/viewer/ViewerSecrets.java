package dev.inlay.dashboard.internal.viewer;

import dev.inlay.internal.text.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;

/** Secrets in cookies and addresses. */
public final class ViewerSecrets {

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int BYTES = 32;

    private ViewerSecrets() {}

    /** A new secret, which needs no encoding in addresses and cookies. */
    public static String create() {
        byte[] secret = new byte[BYTES];
        RANDOM.nextBytes(secret);
        return encode(secret);
    }

    /** Whoever is looked up by the hash of a secret learns nothing about the secret from the time it takes. */
    public static String hash(String secret) {
        return encode(Sha256.digest().digest(secret.getBytes(StandardCharsets.UTF_8)));
    }

    /** Compares in a time that does not tell how much of a guessed secret is right. */
    public static boolean areEqual(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
