package dev.inlay.internal.cluster.move;

/** The versions of all keys of a state store. Not thread-safe. */
final class KeyVersions {

    /** Values that expire are left out, because they go without a write. */
    private final Fingerprint lasting = new Fingerprint();

    private final Fingerprint expiring = new Fingerprint();

    void add(String version, boolean expires) {
        (expires ? expiring : lasting).add(version);
    }

    /** Of the values that do not expire. */
    String fingerprint() {
        return lasting.hex();
    }

    boolean showsWritesSince(KeyVersions earlier) {
        return !fingerprint().equals(earlier.fingerprint()) || !earlier.expiring.containsAll(expiring);
    }
}
