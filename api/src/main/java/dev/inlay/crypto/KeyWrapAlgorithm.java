package dev.inlay.crypto;

/**
 * The algorithm with which the provider's key wraps (encrypts) the random key of each message. It must suit the type of
 * the provider's key: {@link #A256KW} for a symmetric key, and {@link #RSA_OAEP_256} for an RSA key.
 */
public enum KeyWrapAlgorithm {
    /** AES Key Wrap (RFC 3394) with a key of 256 bits. */
    A256KW(1, "A256KW"),
    /** AES-CBC without padding, with a key of 128 bits. The built-in providers do not support it. */
    A128CBC_NOPAD(2, "A128CBC-NOPAD"),
    /** AES-CBC without padding, with a key of 192 bits. The built-in providers do not support it. */
    A192CBC_NOPAD(3, "A192CBC-NOPAD"),
    /** AES-CBC without padding, with a key of 256 bits. The built-in providers do not support it. */
    A256CBC_NOPAD(4, "A256CBC-NOPAD"),
    /** RSA-OAEP with SHA-256 as the hash function, including in MGF1. Encryption needs only the public key. */
    RSA_OAEP_256(5, "RSA-OAEP-256");

    private final int id;
    private final String standardName;

    KeyWrapAlgorithm(int id, String standardName) {
        this.id = id;
        this.standardName = standardName;
    }

    /** {@return the name of the algorithm in the runtime's API and in JSON Web Keys, such as {@code RSA-OAEP-256}} */
    public String standardName() {
        return standardName;
    }

    /**
     * The number in the header of a message.
     *
     * @return the number
     */
    public int id() {
        return id;
    }
}
