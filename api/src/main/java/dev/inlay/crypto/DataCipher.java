package dev.inlay.crypto;

/** The authenticated cipher that encrypts the data of a message. Choose it with {@link EncryptOptions#withCipher}. */
public enum DataCipher {
    /** AES-256 in Galois/Counter Mode, which is the default. */
    AES_GCM(1, "AES-GCM"),
    /** ChaCha20-Poly1305, which is faster on processors without AES instructions. */
    CHACHA20_POLY1305(2, "CHACHA20-POLY1305");

    private final int id;
    private final String standardName;

    DataCipher(int id, String standardName) {
        this.id = id;
        this.standardName = standardName;
    }

    /** {@return the name of the cipher in the runtime's HTTP and gRPC API, such as {@code AES-GCM}} */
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
