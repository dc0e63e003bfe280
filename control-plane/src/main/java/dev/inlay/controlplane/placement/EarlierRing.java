package dev.inlay.controlplane.placement;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Actors that other hosts may still run by an earlier table: those of this type that the earlier hosts gave to one of
 * the holders.
 *
 * @param hosts the hosts of the type in the earlier table
 * @param holders the hosts among them that have not acknowledged a later table
 */
record EarlierRing(String actorType, Set<String> hosts, Set<String> holders) {

    /**
     * The rings that a host has to respect when it follows the current table.
     *
     * <p>Most are irrelevant, because hashing is consistent: between two hosts that are in both tables no actor moves.
     * So a host only takes over actors from others if it is new for the type, or if they are no longer in the table.
     *
     * @param earlier earlier tables with the names of the hosts that may still follow them
     */
    static List<EarlierRing> relevantTo(String host, PlacementHosts current, Map<PlacementHosts, Set<String>> earlier) {
        Map<String, Map<Set<String>, Set<String>>> holders = new TreeMap<>();
        earlier.forEach((table, followers) -> {
            for (String type : table.actorTypes()) {
                Set<String> before = table.hosts(type);
                Set<String> now = current.hosts(type);
                if (!now.contains(host) || now.equals(before)) {
                    continue;
                }
                boolean isNew = !before.contains(host);
                for (String holder : before) {
                    if (followers.contains(holder) && !holder.equals(host) && (isNew || !now.contains(holder))) {
                        holders.computeIfAbsent(type, first -> new LinkedHashMap<>())
                                .computeIfAbsent(before, first -> new TreeSet<>())
                                .add(holder);
                    }
                }
            }
        });
        List<EarlierRing> rings = new ArrayList<>();
        holders.forEach(
                (type, byHosts) -> byHosts.forEach((hosts, still) -> rings.add(new EarlierRing(type, hosts, still))));
        return rings;
    }
}
