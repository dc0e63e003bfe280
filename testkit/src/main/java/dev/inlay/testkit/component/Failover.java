package dev.inlay.testkit.component;

/**
 * A planned failover of a backing service whose address moves to another server, as a DNS name or a load balancer does.
 * Both methods block until their step is complete.
 */
public interface Failover {

    /** Makes the server read-only, after its data are replicated. Its address does not move yet. */
    void demote() throws Exception;

    /**
     * Lets new connections reach a writable server with the same data. Connections that are open stay with the
     * read-only server.
     */
    void promote() throws Exception;
}
