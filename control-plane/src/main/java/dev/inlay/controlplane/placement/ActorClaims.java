package dev.inlay.controlplane.placement;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records which tables each host may currently follow: the last one that it has acknowledged, and all that were sent to
 * it since. It may run the actors that any of them gives to it. A host whose stream placement has closed keeps its
 * claims until its lease has run out. Not thread-safe.
 */
final class ActorClaims {

    private static final long NEVER = Long.MAX_VALUE;

    private final Map<Long, Claim> claims = new LinkedHashMap<>();
    private long changes;

    private static final class Claim {
        final String host;
        final boolean isVersioned;
        final TreeMap<Long, PlacementHosts> tables = new TreeMap<>();
        long endsAt = NEVER;

        Claim(String host, boolean isVersioned) {
            this.host = host;
            this.isVersioned = isVersioned;
        }
    }

    /**
     * Records that a table is sent to a host. What counts is the name: a process that has been restarted follows a table
     * that still contains its predecessor.
     *
     * @param isVersioned whether the host acknowledges versions for itself
     */
    void add(long stream, PlacedHost host, PlacementHosts table, boolean isVersioned) {
        if (table.contains(host.name())) {
            claims.computeIfAbsent(stream, first -> new Claim(host.name(), isVersioned))
                    .tables
                    .put(table.version(), table);
        }
    }

    /** Records that a host follows this version and no earlier one. */
    void acknowledge(long stream, long version) {
        Claim claim = claims.get(stream);
        if (claim != null && !claim.tables.headMap(version).isEmpty()) {
            claim.tables.headMap(version).clear();
            changes++;
            if (claim.tables.isEmpty()) {
                claims.remove(stream);
            }
        }
    }

    /** Records that a host has closed its stream, after which it runs no actors. */
    void end(long stream) {
        if (claims.remove(stream) != null) {
            changes++;
        }
    }

    /** Records that placement has closed the stream of a host, which runs its actors until this time at most. */
    void endAt(long stream, long time) {
        Claim claim = claims.get(stream);
        if (claim != null) {
            claim.endsAt = time;
        }
    }

    /** Removes the claims that have ended by now. */
    void expire(long now) {
        if (claims.values().removeIf(claim -> claim.endsAt <= now)) {
            changes++;
        }
    }

    /** When the next claim ends by itself; {@code Long.MAX_VALUE} for never. */
    long nextEnd() {
        return claims.values().stream().mapToLong(claim -> claim.endsAt).min().orElse(NEVER);
    }

    /** Whether no other stream has claims under the name of this one's host, as that of its previous process may. */
    boolean isOnlyClaimant(long stream, String host) {
        return claims.entrySet().stream()
                .noneMatch(claim ->
                        claim.getKey() != stream && claim.getValue().host.equals(host));
    }

    /** Changes when a host has given up an earlier table. */
    long changes() {
        return changes;
    }

    /** Whether no host that acknowledges versions for itself may follow a version before this one. */
    boolean haveVersionedHostsReached(long version) {
        return claims.values().stream().noneMatch(claim -> claim.isVersioned && claim.tables.firstKey() < version);
    }

    /** The tables before this one that hosts may still follow, by version, with the names of the hosts. */
    Map<PlacementHosts, Set<String>> earlierThan(PlacementHosts current) {
        Map<PlacementHosts, Set<String>> followers = new TreeMap<>(Comparator.comparingLong(PlacementHosts::version));
        for (Claim claim : claims.values()) {
            for (PlacementHosts table : claim.tables.values()) {
                if (table.version() < current.version()) {
                    followers.computeIfAbsent(table, first -> new TreeSet<>()).add(claim.host);
                }
            }
        }
        return followers;
    }
}
