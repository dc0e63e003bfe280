package dev.inlay.controlplane.placement;

import java.util.LinkedHashMap;
import java.util.Map;

/** Records the hosts with actors of a namespace, and numbers the tables of them. Not thread-safe. */
final class HostRegistry {

    private final Map<Long, PlacedHost> hosts = new LinkedHashMap<>();
    private PlacementHosts latest = PlacementHosts.EMPTY;
    private boolean isChanged;

    /** Records a host, or removes it if it has no actors. Returns whether that changes the table. */
    boolean put(long stream, PlacedHost host) {
        if (!host.hasActors()) {
            return remove(stream);
        }
        boolean differs = !host.equals(hosts.put(stream, host));
        isChanged |= differs;
        return differs;
    }

    /** Removes a host. Returns whether that changes the table. */
    boolean remove(long stream) {
        boolean existed = hosts.remove(stream) != null;
        isChanged |= existed;
        return existed;
    }

    /** Whether the hosts have changed since this table. */
    boolean hasChangedSince(PlacementHosts table) {
        return isChanged || latest.version() > table.version();
    }

    /** The table of the current hosts, with a higher version than this one. */
    PlacementHosts next(PlacementHosts previous) {
        if (isChanged || latest.version() <= previous.version()) {
            latest = new PlacementHosts(latest.version() + 1, hosts.values());
            isChanged = false;
        }
        return latest;
    }

    /** The table with the highest version so far. */
    PlacementHosts latest() {
        return latest;
    }

    /** The number of hosts with actors. */
    int size() {
        return hosts.size();
    }
}
