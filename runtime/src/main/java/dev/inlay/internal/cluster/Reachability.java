package dev.inlay.internal.cluster;

import dev.inlay.internal.cluster.MemberList.Entry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the network means for this instance. Immutable.
 *
 * @param withheld the actor types that it must not host now
 * @param excluded those of them that do not merely wait for a first connection from a host
 * @param unreachableTypes the types with an elected host that it cannot connect to
 * @param warning with cause and cure; null if no connection from or to it is known to fail
 */
record Reachability(
        Set<String> withheld,
        Set<String> excluded,
        Set<String> unreachableTypes,
        @Nullable String warning) {

    static final Reachability UNIMPAIRED = new Reachability(Set.of(), Set.of(), Set.of(), null);

    private static final int MAX_NAMED = 3;

    /**
     * @param types those that this instance could host
     * @param unreachable as {@link PeerProbes#unreachable}
     * @param otherCure follows the cure of the network
     */
    static Reachability of(
            Entry self, List<Entry> peers, Set<String> types, Map<String, String> unreachable, String otherCure) {
        Set<String> withheld = new HashSet<>();
        Set<String> excluded = new HashSet<>();
        for (String type : types) {
            HostElection election = new HostElection(type, self, peers);
            if (!election.isWon()) {
                withheld.add(type);
                if (election.hasConflict()) {
                    excluded.add(type);
                }
            }
        }
        Set<String> unreachableTypes = peers.stream()
                .filter(peer -> unreachable.containsKey(peer.id()))
                .flatMap(peer -> peer.description().actorTypes().stream())
                .collect(Collectors.toSet());
        return new Reachability(
                withheld,
                excluded,
                unreachableTypes,
                warning(self, peers, unreachable, !excluded.isEmpty(), otherCure));
    }

    private static @Nullable String warning(
            Entry self, List<Entry> peers, Map<String, String> unreachable, boolean isExcluded, String otherCure) {
        List<String> accusers = new ArrayList<>();
        List<String> hosts = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Entry peer : peers) {
            MemberDescription described = peer.description();
            if (described.cannotReach(self.id())) {
                accusers.add(String.valueOf(described.address()));
            }
            String reason = unreachable.get(peer.id());
            if (reason != null) {
                (described.actorTypes().isEmpty() ? others : hosts).add(described.address() + " (" + reason + ")");
            }
        }
        List<String> facts = new ArrayList<>();
        if (!accusers.isEmpty()) {
            facts.add(some(accusers) + " cannot connect to this instance at "
                    + self.description().address());
        }
        if (!hosts.isEmpty()) {
            facts.add("this instance cannot connect to " + some(hosts)
                    + ", so its calls of the actors and workflows there fail");
        }
        if (!others.isEmpty()) {
            facts.add("this instance cannot connect to " + some(others) + ", where no actors or workflows are placed");
        }
        return facts.isEmpty()
                ? null
                : (isExcluded ? "this instance gets no actors or workflows: " : "") + String.join("; ", facts)
                        + " (cure: give each instance an inlay.host-address at which the others reach it, and open"
                        + " inlay.internal-grpc-port between them" + otherCure + ")";
    }

    private static String some(List<String> names) {
        return names.stream().sorted().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : "");
    }
}
