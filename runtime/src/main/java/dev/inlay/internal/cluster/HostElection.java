package dev.inlay.internal.cluster;

import dev.inlay.internal.cluster.MemberList.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses hosts for an actor type that all reach each other, by the reports in one version of the member list. A member applies the result
 * only to its own description, so members that disagree about it still agree about placement. Immutable.
 */
final class HostElection {

    private static final Comparator<Rank> BEST_FIRST = Comparator.comparing(Rank::isUnproven)
            .thenComparingLong(Rank::conflicts)
            .thenComparingLong(Rank::accusers)
            .thenComparing(Rank::isWaiting)
            .thenComparing(rank -> rank.member().id());

    private final String type;
    private final Entry self;
    private final List<Entry> candidates;

    /**
     * @param conflicts the candidates that it cannot reach, or that cannot reach it
     * @param accusers only the latter
     */
    private record Rank(Entry member, boolean isUnproven, long conflicts, long accusers, boolean isWaiting) {}

    /** @param peers as {@link MemberList#peers} */
    HostElection(String type, Entry self, List<Entry> peers) {
        this.type = type;
        this.self = self;
        Stream<Entry> rivals = peers.stream()
                .filter(peer -> isHost(peer) || peer.description().withheld().contains(type));
        this.candidates = Stream.concat(Stream.of(self), rivals).toList();
    }

    /** Whether this instance is to host the type. The last host stays until its successor has taken over. */
    boolean isWon() {
        List<Entry> hosts = candidates.stream().filter(this::isHost).toList();
        if (!hasConflict() && !hosts.isEmpty()) {
            // The usual case needs no ranking, whose time is quadratic.
            return isHost(self) || isReachedByAny(self, hosts);
        } else if (hosts.equals(List.of(self))) {
            return true;
        }
        List<Entry> chosen = new ArrayList<>();
        for (Rank rank : candidates.stream().map(this::rank).sorted(BEST_FIRST).toList()) {
            Entry next = rank.member();
            boolean isConfirmed = chosen.isEmpty() || isHost(next) || isReachedByAny(next, chosen);
            if (isConfirmed && chosen.stream().noneMatch(host -> areInConflict(host, next))) {
                chosen.add(next);
            }
        }
        return chosen.contains(self);
    }

    /** Whether a connection between this instance and another candidate is reported to fail. */
    boolean hasConflict() {
        return candidates.stream().anyMatch(other -> areInConflict(self, other));
    }

    private Rank rank(Entry member) {
        return new Rank(
                member,
                !isHost(member) && !isProven(member),
                candidates.stream()
                        .filter(other -> areInConflict(member, other))
                        .count(),
                candidates.stream()
                        .filter(other -> other.description().cannotReach(member.id()))
                        .count(),
                !isHost(member));
    }

    /** Otherwise a newcomer would displace the hosts just by reporting them before they report it. */
    private boolean isProven(Entry member) {
        return isReachedByAny(member, candidates)
                && candidates.stream()
                        .filter(this::isHost)
                        .map(Entry::description)
                        .allMatch(host -> host.hasReached(member.id()) || host.cannotReach(member.id()));
    }

    private boolean isHost(Entry member) {
        return member.description().actorTypes().contains(type);
    }

    private static boolean isReachedByAny(Entry member, List<Entry> others) {
        return others.stream().anyMatch(other -> other.description().hasReached(member.id()));
    }

    private static boolean areInConflict(Entry one, Entry other) {
        return one.description().cannotReach(other.id()) || other.description().cannotReach(one.id());
    }
}
