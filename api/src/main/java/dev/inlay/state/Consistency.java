package dev.inlay.state;

/**
 * The consistency that a read or write requests from a replicated store. A store that has no such choice ignores it.
 */
public enum Consistency {
    /** The store uses its default. */
    UNSPECIFIED,
    /** The operation need not wait for replicas. */
    EVENTUAL,
    /**
     * The operation uses the stronger guarantee of the store. For example, a write to Redis waits for the replicas.
     */
    STRONG
}
