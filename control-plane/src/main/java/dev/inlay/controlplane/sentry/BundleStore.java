package dev.inlay.controlplane.sentry;

/** Stores the credentials of the certificate authority. Methods block. Thread-safe. */
interface BundleStore {

    /**
     * Reads the stored bundle. Missing parts are omitted.
     *
     * @throws dev.inlay.controlplane.process.RoleStartException if it cannot be read, which is different from an empty
     *     bundle
     */
    StoredBundle read();

    /**
     * Replaces the whole bundle atomically, even if the process stops during the write. Only succeeds if the bundle has
     * not changed since this store last read it.
     *
     * @return false if another process has changed the bundle since then; the bundle is not changed in that case
     * @throws dev.inlay.controlplane.process.RoleStartException if it cannot be written
     */
    boolean write(StoredBundle bundle);

    /**
     * Publishes the trust anchors, if the published ones differ. Never fails: the stored bundle is authoritative, and
     * the next call tries again.
     */
    void publish(StoredBundle bundle);

    /** The location for messages, such as {@code the folder /certs}. */
    String location();

    /** The name of a part at that location. */
    String nameOf(StoredBundle.Part part);

    /** Records an event for operators, if the location supports events. */
    void recordEvent(String reason, String message);
}
