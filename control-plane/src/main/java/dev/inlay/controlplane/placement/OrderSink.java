package dev.inlay.controlplane.placement;

import java.time.Duration;
import java.util.List;

/** Sends the orders of a {@link NamespacePlacement} to the hosts. The methods return at once and do not fail. */
interface OrderSink {

    /** Dapr's order {@code lock}: a new table follows. */
    void lock(long stream, long version);

    /** Dapr's order {@code update}: the host follows this table. */
    void update(long stream, PlacementHosts table);

    /** Dapr's order {@code unlock}: all hosts follow the table. */
    void unlock(long stream, long version);

    /**
     * Sends a table to a host that acknowledges versions for itself.
     *
     * @param earlier the actors that other hosts may still run by earlier tables
     */
    void assign(long stream, PlacementHosts table, List<EarlierRing> earlier);

    /**
     * Closes the stream of a host that did not follow a table in time.
     *
     * @param exclusion how long the host is left out if it connects again; zero unless it is late repeatedly
     */
    void close(long stream, long version, Duration exclusion);
}
