package dev.inlay.internal.crypto;

import dev.inlay.crypto.KeyWrapAlgorithm;
import dev.inlay.crypto.UnusableKeyException;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.interfaces.RSAKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.function.Predicate;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** A key that wraps and unwraps file keys in this process. Its methods block. Immutable. */
public final class LocalKey {

    private static final int AES_KEY_SIZE = 32;
    private static final int MIN_RSA_BITS = 1024;

    /** By name alone, the JDK would take SHA-1 for MGF1. */
    private static final OAEPParameterSpec OAEP =
            new OAEPParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT);

    private final String name;
    private final Key wrapping;
    private final @Nullable Key unwrapping;
    private final Predicate<String> allowsOperation;
    private final Predicate<String> allowsAlgorithm;

    /**
     * @param unwrapping null if there is only a public key
     * @param allowsOperation tests {@code wrapKey} and {@code unwrapKey}
     */
    LocalKey(
            String name,
            Key wrapping,
            @Nullable Key unwrapping,
            Predicate<String> allowsOperation,
            Predicate<String> allowsAlgorithm) {
        this.name = name;
        this.wrapping = wrapping;
        this.unwrapping = unwrapping;
        this.allowsOperation = allowsOperation;
        this.allowsAlgorithm = allowsAlgorithm;
    }

    /** A symmetric, public or private key without restrictions. */
    public static LocalKey of(String name, Key key) throws GeneralSecurityException {
        Key wrapping = key instanceof RSAPrivateCrtKey rsa
                ? KeyFactory.getInstance("RSA")
                        .generatePublic(new RSAPublicKeySpec(rsa.getModulus(), rsa.getPublicExponent()))
                : key;
        Key unwrapping = key instanceof SecretKey || key instanceof PrivateKey ? key : null;
        return new LocalKey(name, wrapping, unwrapping, operation -> true, algorithm -> true);
    }

    /** The error for a key with this name. */
    public static UnusableKeyException unusable(String name, String problem) {
        // The name may come from a message that anybody wrote.
        String shown = name.substring(0, Math.min(name.length(), 256)).replaceAll("\\p{Cntrl}", "?");
        return new UnusableKeyException("key '" + shown + "' " + problem);
    }

    byte[] wrap(KeyWrapAlgorithm algorithm, byte[] fileKey) throws GeneralSecurityException {
        check("wrapKey", algorithm);
        if (wrapping instanceof PrivateKey) {
            throw unusable(name, "lacks its public exponent (expected: a complete RSA key)");
        }
        return cipher(Cipher.WRAP_MODE, wrapping).wrap(new SecretKeySpec(fileKey, "AES"));
    }

    /** No bytes if they were not wrapped with this key, whatever the reason. */
    byte[] unwrap(KeyWrapAlgorithm algorithm, byte[] wrappedKey) throws GeneralSecurityException {
        check("unwrapKey", algorithm);
        if (unwrapping == null) {
            throw unusable(name, "is a public key (expected: the private key, to decrypt)");
        }
        Cipher cipher = cipher(Cipher.UNWRAP_MODE, unwrapping);
        try {
            return cipher.unwrap(wrappedKey, "AES", Cipher.SECRET_KEY).getEncoded();
        } catch (GeneralSecurityException | RuntimeException e) {
            return new byte[0];
        }
    }

    private void check(String operation, KeyWrapAlgorithm algorithm) {
        if (!allowsOperation.test(operation)) {
            throw unusable(
                    name,
                    "cannot perform the '" + operation + "' operation (expected: a key whose 'key_ops' has it, and"
                            + " whose 'use' is 'enc', if it has these members)");
        } else if (!allowsAlgorithm.test(algorithm.standardName())) {
            throw unsuitable(algorithm, "its member 'alg' names another one");
        }
        switch (algorithm) {
            case A256KW -> {
                if (!(wrapping instanceof SecretKey) || wrapping.getEncoded().length != AES_KEY_SIZE) {
                    throw unsuitable(algorithm, kind() + " (expected: 32 bytes, as from 'openssl rand -base64 32')");
                }
            }
            case RSA_OAEP_256 -> {
                if (!(wrapping instanceof RSAKey rsa) || rsa.getModulus().bitLength() < MIN_RSA_BITS) {
                    throw unsuitable(algorithm, kind() + " (expected: an RSA key, best of 3072 bits or more)");
                }
            }
            // The format has no place for their initialization vector.
            default -> throw unsuitable(algorithm, "it is for key vaults only (expected: A256KW or RSA-OAEP-256)");
        }
    }

    private String kind() {
        if (wrapping instanceof SecretKey) {
            return "it is a symmetric key of " + wrapping.getEncoded().length + " bytes";
        }
        return wrapping instanceof RSAKey rsa
                ? "it is an RSA key of " + rsa.getModulus().bitLength() + " bits"
                : "it is a key for " + wrapping.getAlgorithm();
    }

    private UnusableKeyException unsuitable(KeyWrapAlgorithm algorithm, String reason) {
        return unusable(name, "cannot be used with algorithm '" + algorithm.standardName() + "': " + reason);
    }

    private static Cipher cipher(int mode, Key key) throws GeneralSecurityException {
        if (key instanceof SecretKey) {
            Cipher aes = Cipher.getInstance("AESWrap");
            aes.init(mode, key);
            return aes;
        }
        Cipher rsa = Cipher.getInstance("RSA/ECB/OAEPPadding");
        rsa.init(mode, key, OAEP);
        return rsa;
    }
}
