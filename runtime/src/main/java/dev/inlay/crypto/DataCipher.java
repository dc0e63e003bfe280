package dev.inlay.crypto;

/** How the data of a message is encrypted. */
public enum DataCipher {
    /** AES-256 in Galois/Counter Mode, the default. */
    AES_GCM(1, "AES-GCM"),
    /** ChaCha20-Poly1305, which is faster on processors without AES instructions. */
    CHACHA20_POLY1305(2, "CHACHA20-POLY1305");

    private final int id;
    private final String standardName;

    DataCipher(int id, String standardName) {
        this.id = id;
        this.standardName = standardName;
    }

    /** The name in Dapr's API, as {@code AES-GCM}. */
    public String standardName() {
        return standardName;
    }

    /** The number in the header of a message. */
    int id() {
        return id;
    }
}
