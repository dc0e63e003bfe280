package dev.inlay.crypto;

/** How a provider encrypts the file key of a message. */
public enum KeyWrapAlgorithm {
    /** AES Key Wrap (RFC 3394) with a key of 256 bits. */
    A256KW(1, "A256KW"),
    /** AES-CBC without padding, with a key of 128 bits. Only for key vaults that offer it. */
    A128CBC_NOPAD(2, "A128CBC-NOPAD"),
    /** The same with a key of 192 bits. */
    A192CBC_NOPAD(3, "A192CBC-NOPAD"),
    /** The same with a key of 256 bits. */
    A256CBC_NOPAD(4, "A256CBC-NOPAD"),
    /** RSA-OAEP with SHA-256, also in MGF1. The public key is enough to encrypt. */
    RSA_OAEP_256(5, "RSA-OAEP-256");

    private final int id;
    private final String standardName;

    KeyWrapAlgorithm(int id, String standardName) {
        this.id = id;
        this.standardName = standardName;
    }

    /** The name in Dapr's API and in JSON Web Keys, as {@code RSA-OAEP-256}. */
    public String standardName() {
        return standardName;
    }

    /** The number in the header of a message. */
    int id() {
        return id;
    }
}
