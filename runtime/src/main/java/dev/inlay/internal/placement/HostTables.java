package dev.inlay.internal.placement;

import dev.inlay.peer.PeerAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The hosts of each actor type, and how actors are distributed over them. Immutable. */
public final class HostTables {

    public static final HostTables EMPTY = new HostTables(Map.of());

    /** Dapr's default, for placement services that do not send their number. */
    private static final int DEFAULT_POINTS = 100;

    /** The hosts of one actor type, by their names. */
    private record TypeHosts(Map<String, ActorLocation> hosts, int pointsPerHost, HashRing ring) {

        boolean hasSameOwners(@Nullable TypeHosts other) {
            return other != null && pointsPerHost == other.pointsPerHost && hosts.equals(other.hosts);
        }
    }

    private final Map<String, TypeHosts> types;

    private HostTables(Map<String, TypeHosts> types) {
        this.types = types;
    }

    /**
     * Creates the tables. Types with the same hosts share a ring.
     *
     * @param appIds the app id of each host, by actor type and name of the host
     * @param replicationFactor the places of each host on the ring; 0 for the default
     * @param self the address of this instance
     * @throws IllegalArgumentException if the name of a host is not an address
     */
    static HostTables of(Map<String, Map<String, String>> appIds, long replicationFactor, PeerAddress self) {
        int points = pointsPerHost(replicationFactor);
        Map<Set<String>, HashRing> rings = new HashMap<>();
        Map<String, TypeHosts> types = new HashMap<>();
        appIds.forEach((type, apps) -> {
            Map<String, ActorLocation> hosts = new HashMap<>();
            apps.forEach((name, appId) -> {
                PeerAddress address = PeerAddress.parse(name);
                hosts.put(name, new ActorLocation(address, appId, address.isSameAs(self)));
            });
            if (!hosts.isEmpty()) {
                HashRing ring = rings.computeIfAbsent(hosts.keySet(), names -> new HashRing(names, points));
                types.put(type, new TypeHosts(hosts, points, ring));
            }
        });
        return new HostTables(types);
    }

    public static int pointsPerHost(long replicationFactor) {
        return replicationFactor > 0 ? (int) replicationFactor : DEFAULT_POINTS;
    }

    /** Where an actor belongs; null if no host has its type. */
    @Nullable ActorLocation find(String type, String id) {
        TypeHosts hosts = types.get(type);
        return hosts == null ? null : hosts.hosts().get(hosts.ring().owner(id));
    }

    /** The host with this name; null if it does not host the type. */
    @Nullable ActorLocation host(String type, String name) {
        TypeHosts hosts = types.get(type);
        return hosts == null ? null : hosts.hosts().get(name);
    }

    /** Whether an actor belongs to this instance. */
    public boolean isLocal(String type, String id) {
        ActorLocation location = find(type, id);
        return location != null && location.isLocal();
    }

    /** The types that this instance hosts. */
    public Set<String> localTypes() {
        Set<String> local = new HashSet<>();
        types.forEach((type, hosts) -> {
            if (hosts.hosts().values().stream().anyMatch(ActorLocation::isLocal)) {
                local.add(type);
            }
        });
        return local;
    }

    /** Whether another instance hosts this type. */
    boolean hasOtherHost(String type) {
        TypeHosts hosts = types.get(type);
        return hosts != null && hosts.hosts().values().stream().anyMatch(host -> !host.isLocal());
    }

    /** The hosts of all types, except for this instance. */
    Set<PeerAddress> otherHosts() {
        Set<PeerAddress> others = new HashSet<>();
        types.values()
                .forEach(hosts -> hosts.hosts().values().stream()
                        .filter(host -> !host.isLocal())
                        .forEach(host -> others.add(host.address())));
        return others;
    }

    /** The types of each host. */
    Map<ActorLocation, Set<String>> members() {
        Map<ActorLocation, Set<String>> members = new HashMap<>();
        types.forEach((type, hosts) -> hosts.hosts()
                .values()
                .forEach(host ->
                        members.computeIfAbsent(host, first -> new HashSet<>()).add(QualifiedTypes.plain(type))));
        return members;
    }

    /** The types for which other hosts may be responsible than in an earlier version. */
    public Set<String> changedSince(HostTables earlier) {
        Set<String> changed = new HashSet<>(earlier.types.keySet());
        changed.addAll(types.keySet());
        changed.removeIf(type -> {
            TypeHosts now = types.get(type);
            return now != null && now.hasSameOwners(earlier.types.get(type));
        });
        return changed;
    }
}
