package dev.inlay.crypto;

/**
 * The key and the algorithms with which {@link CryptoClient} encrypts a message.
 *
 * <p>Start from {@link #of}. The options are immutable, so each method that changes an option returns a copy.
 */
public final class EncryptOptions {

    private final String keyName;
    private final KeyWrapAlgorithm algorithm;
    private final DataCipher cipher;
    private final String storedKeyName;

    private EncryptOptions(String keyName, KeyWrapAlgorithm algorithm, DataCipher cipher, String storedKeyName) {
        this.keyName = keyName;
        this.algorithm = algorithm;
        this.cipher = cipher;
        this.storedKeyName = storedKeyName;
    }

    /**
     * Returns options that encrypt the data with AES-GCM, and store the name of the key in the message so that
     * decryption finds the key.
     *
     * @param keyName the name of a key of the provider
     * @param algorithm the algorithm with which that key wraps the random key of the message
     * @return the new options
     * @throws IllegalArgumentException if the name is empty
     */
    public static EncryptOptions of(String keyName, KeyWrapAlgorithm algorithm) {
        return new EncryptOptions(checked(keyName), algorithm, DataCipher.AES_GCM, keyName);
    }

    /**
     * Returns a copy of these options with another cipher for the data.
     *
     * @param otherCipher the cipher
     * @return the new options
     */
    public EncryptOptions withCipher(DataCipher otherCipher) {
        return new EncryptOptions(keyName, algorithm, otherCipher, storedKeyName);
    }

    /**
     * Returns a copy of these options that stores another key name in the message. Use it to name the private key when
     * a public key encrypts.
     *
     * @param name the name of the key that decrypts the message
     * @return the new options
     * @throws IllegalArgumentException if the name is empty
     */
    public EncryptOptions withDecryptionKeyName(String name) {
        return new EncryptOptions(keyName, algorithm, cipher, checked(name));
    }

    /**
     * Returns a copy of these options that stores no key name in the message. The caller of {@code decrypt} must then
     * pass the name of the key.
     *
     * @return the new options
     */
    public EncryptOptions withoutDecryptionKeyName() {
        return new EncryptOptions(keyName, algorithm, cipher, "");
    }

    /**
     * Checks the name of a key, which must not be empty.
     *
     * @param keyName the name of the key
     * @return the name
     */
    public static String checked(String keyName) {
        if (keyName.isEmpty()) {
            throw new IllegalArgumentException("the key name is empty (expected: the name of a key of the provider)");
        }
        return keyName;
    }

    /** {@return the name of the key that wraps the key of the data} */
    public String keyName() {
        return keyName;
    }

    /** {@return the algorithm that wraps the key of the data} */
    public KeyWrapAlgorithm algorithm() {
        return algorithm;
    }

    /** {@return the cipher of the data} */
    public DataCipher cipher() {
        return cipher;
    }

    /**
     * Empty for none.
     *
     * @return the name
     */
    public String storedKeyName() {
        return storedKeyName;
    }
}
