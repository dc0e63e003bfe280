package dev.inlay.controlplane.placement;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The hosts with actors at one version. With the same table, every runtime computes the same host for an actor.
 * Immutable.
 */
final class PlacementHosts {

    static final PlacementHosts EMPTY = new PlacementHosts(0, List.of());

    private final long version;
    private final List<PlacedHost> hosts;
    private final Set<String> names = new HashSet<>();
    private final Map<String, Set<String>> byType = new TreeMap<>();

    PlacementHosts(long version, Collection<PlacedHost> hosts) {
        this.version = version;
        this.hosts = List.copyOf(hosts);
        for (PlacedHost host : hosts) {
            names.add(host.name());
            host.actorTypes()
                    .forEach(type -> byType.computeIfAbsent(type, first -> new TreeSet<>())
                            .add(host.name()));
        }
    }

    long version() {
        return version;
    }

    List<PlacedHost> hosts() {
        return hosts;
    }

    /** Whether a host of this name has actors. */
    boolean contains(String name) {
        return names.contains(name);
    }

    Set<String> actorTypes() {
        return Collections.unmodifiableSet(byType.keySet());
    }

    /** The names of the hosts of an actor type. */
    Set<String> hosts(String actorType) {
        return Collections.unmodifiableSet(byType.getOrDefault(actorType, Set.of()));
    }
}
