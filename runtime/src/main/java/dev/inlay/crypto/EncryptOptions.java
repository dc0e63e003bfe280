package dev.inlay.crypto;

/** The key and the algorithms for an encryption. Immutable. */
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
     * Encrypts with AES-GCM, and stores the name of the key in the message.
     *
     * @throws IllegalArgumentException if the name is empty
     */
    public static EncryptOptions of(String keyName, KeyWrapAlgorithm algorithm) {
        return new EncryptOptions(checked(keyName), algorithm, DataCipher.AES_GCM, keyName);
    }

    /** The same with another cipher. */
    public EncryptOptions withCipher(DataCipher otherCipher) {
        return new EncryptOptions(keyName, algorithm, otherCipher, storedKeyName);
    }

    /**
     * Stores another name in the message, such as that of the private key when a public key encrypts.
     *
     * @throws IllegalArgumentException if the name is empty
     */
    public EncryptOptions withDecryptionKeyName(String name) {
        return new EncryptOptions(keyName, algorithm, cipher, checked(name));
    }

    /** Stores no name in the message. Whoever decrypts it must then name the key. */
    public EncryptOptions withoutDecryptionKeyName() {
        return new EncryptOptions(keyName, algorithm, cipher, "");
    }

    static String checked(String keyName) {
        if (keyName.isEmpty()) {
            throw new IllegalArgumentException("the key name is empty (expected: the name of a key of the provider)");
        }
        return keyName;
    }

    String keyName() {
        return keyName;
    }

    KeyWrapAlgorithm algorithm() {
        return algorithm;
    }

    DataCipher cipher() {
        return cipher;
    }

    /** Empty for none. */
    String storedKeyName() {
        return storedKeyName;
    }
}
