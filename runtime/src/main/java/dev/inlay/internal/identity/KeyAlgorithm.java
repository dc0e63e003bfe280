package dev.inlay.internal.identity;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;

/** The algorithm of the keys that a program requests a certificate for. */
public enum KeyAlgorithm {
    /** Small and fast. Dapr's programs use it. */
    ED25519("Ed25519", 0, "Ed25519"),

    /** For webhooks, because some API servers reject Ed25519. 2048 bits. */
    RSA("RSA", 2048, "SHA256withRSA"),

    /** Curve P-256. */
    ECDSA("EC", 256, "SHA256withECDSA");

    private final String algorithm;
    private final int size;
    /** The JDK's name for signatures with such keys. */
    private final String signature;

    KeyAlgorithm(String algorithm, int size, String signature) {
        this.algorithm = algorithm;
        this.size = size;
        this.signature = signature;
    }

    /** Generates a key pair. Takes milliseconds, except for RSA: one to two seconds in a JVM that has just started. */
    public KeyPair generate() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            if (size > 0) {
                generator.initialize(size);
            }
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(
                    "this JVM cannot generate keys with the algorithm " + algorithm
                            + " (expected: a JDK with its own providers)",
                    e);
        }
    }

    /** What the JDK calls signatures by such keys. */
    public String signature() {
        return signature;
    }
}
