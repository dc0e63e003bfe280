package dev.inlay.metadata;

/** The metadata of the runtime. Thread-safe and cheap. */
public interface MetadataClient {

    /** The current metadata. */
    RuntimeMetadata get();

    /**
     * Sets an attribute in the extended metadata until the process ends.
     *
     * @throws dev.inlay.error.InlayException if key or value are too long, or if there are too many keys
     */
    void put(String key, String value);
}
