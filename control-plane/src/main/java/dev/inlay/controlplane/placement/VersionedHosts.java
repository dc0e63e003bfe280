package dev.inlay.controlplane.placement;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The hosts of a namespace that acknowledge versions for themselves. Each gets a new table at once, whatever the others
 * do, together with the actors that it has to leave alone for now: those that another host may still run by an earlier
 * table. When hosts have acknowledged the new table, it gets the same table again with fewer of these actors.
 *
 * <p>Not thread-safe.
 */
final class VersionedHosts {

    private static final long NEVER = Long.MAX_VALUE;

    /** What follows faster is sent together, unless all hosts keep up. */
    private static final long MIN_INTERVAL = Duration.ofMillis(50).toNanos();

    /** A host keeps its claims on each table that it has not acknowledged, and new hosts compute a ring for each of them. */
    private static final int MAX_VERSIONS_BEHIND = 32;

    private static final int MIN_RENEWALS_PER_LEASE = 3;

    private final HostRegistry registry;
    private final ActorClaims claims;
    private final OrderSink orders;
    private final PlacementTimes times;
    private final Map<Long, Member> members = new LinkedHashMap<>();
    private PlacementHosts table = PlacementHosts.EMPTY;
    private long nextTableAt;
    private long nextReleaseAt;
    private long releasedChanges;

    private static final class Member {
        PlacedHost host;
        long sent = -1;
        /** Version 0 has no hosts and needs no acknowledgement. */
        long acknowledged;

        long deadline = NEVER;
        List<EarlierRing> earlier = List.of();

        Member(PlacedHost host) {
            this.host = host;
        }
    }

    VersionedHosts(HostRegistry registry, ActorClaims claims, OrderSink orders, PlacementTimes times) {
        this.registry = registry;
        this.claims = claims;
        this.orders = orders;
        this.times = times;
    }

    void join(long stream, PlacedHost host) {
        members.put(stream, new Member(host));
        registry.put(stream, host);
    }

    /** @param acknowledged the highest version that the host follows; 0 for none */
    void receive(long stream, PlacedHost host, long acknowledged, long now) {
        Member member = members.get(stream);
        if (member == null) {
            return;
        }
        member.host = host;
        registry.put(stream, host);
        if (acknowledged > member.acknowledged && acknowledged <= member.sent) {
            member.acknowledged = acknowledged;
            member.deadline = acknowledged == member.sent ? NEVER : now + timeout();
            claims.acknowledge(stream, acknowledged);
        }
    }

    /**
     * The streams of the hosts that may rely on a report of this one: that it follows a version except for some actors. None unless that
     * is the latest version.
     */
    List<Long> waitingFor(long stream, long version) {
        Member reporter = members.get(stream);
        if (reporter == null || reporter.sent != version || !claims.isOnlyClaimant(stream, reporter.host.name())) {
            return List.of();
        }
        return members.entrySet().stream()
                .filter(other -> other.getKey() != stream
                        && other.getValue().sent == version
                        && !other.getValue().earlier.isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether the others can rely on the reports of this host, and it has not fallen too far behind. */
    boolean canWaitFor(long stream) {
        Member member = members.get(stream);
        return member != null
                && (member.sent <= member.acknowledged
                        || (member.sent - member.acknowledged <= MAX_VERSIONS_BEHIND
                                && claims.isOnlyClaimant(stream, member.host.name())));
    }

    /** Restarts the timeout of a host that follows the latest version except for some actors, counted from its next status. */
    void extendDeadline(long stream, long version, long now) {
        Member member = members.get(stream);
        if (member != null && member.sent == version && member.deadline != NEVER) {
            member.deadline = now + times.lease().toNanos() / MIN_RENEWALS_PER_LEASE + timeout();
        }
    }

    void leave(long stream) {
        if (members.remove(stream) != null) {
            registry.remove(stream);
            claims.end(stream);
        }
    }

    /** Sends what is due. To be called after each change, and when {@link #nextTimeout} is reached. */
    void proceed(long now) {
        removeLateMembers(now);
        if (members.isEmpty()) {
            return;
        }
        if (!registry.hasChangedSince(table)) {
            Map<Long, Member> newcomers = new LinkedHashMap<>(members);
            newcomers.values().removeIf(member -> member.sent >= 0);
            send(newcomers, now);
            release(now);
        } else if (now >= nextTableAt || haveAllKeptUp()) {
            table = registry.next(table);
            nextTableAt = now + Math.max(MIN_INTERVAL, times.coalesceWindow().toNanos());
            nextReleaseAt = now + MIN_INTERVAL;
            releasedChanges = claims.changes();
            send(members, now);
        }
    }

    private boolean haveAllKeptUp() {
        return times.coalesceWindow().isZero()
                && members.values().stream().allMatch(member -> member.sent <= member.acknowledged);
    }

    private void send(Map<Long, Member> receivers, long now) {
        if (receivers.isEmpty()) {
            return;
        }
        Map<PlacementHosts, Set<String>> earlier = claims.earlierThan(table);
        receivers.forEach((stream, member) -> {
            member.sent = table.version();
            if (member.sent > member.acknowledged) {
                member.deadline = Math.min(member.deadline, now + timeout());
            }
            member.earlier = EarlierRing.relevantTo(member.host.name(), table, earlier);
            claims.add(stream, member.host, table, true);
            orders.assign(stream, table, member.earlier);
        });
    }

    /**
     * Sends the table again to hosts that have to leave fewer actors alone than before. Not while a newer table is due: a
     * daprd may follow that one already.
     */
    private void release(long now) {
        if (!isReleasePending()) {
            return;
        }
        Map<PlacementHosts, Set<String>> earlier = claims.earlierThan(table);
        if (now < nextReleaseAt && !earlier.isEmpty()) {
            return;
        }
        releasedChanges = claims.changes();
        nextReleaseAt = now + MIN_INTERVAL;
        members.forEach((stream, member) -> {
            List<EarlierRing> remaining = EarlierRing.relevantTo(member.host.name(), table, earlier);
            if (!member.earlier.isEmpty() && !remaining.equals(member.earlier)) {
                member.earlier = remaining;
                orders.assign(stream, table, remaining);
            }
        });
    }

    private boolean isReleasePending() {
        return claims.changes() != releasedChanges
                && members.values().stream().anyMatch(member -> !member.earlier.isEmpty());
    }

    private void removeLateMembers(long now) {
        members.entrySet().stream()
                .filter(member -> member.getValue().deadline <= now)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(stream -> {
                    members.remove(stream);
                    registry.remove(stream);
                    claims.endAt(stream, now + times.lease().toNanos());
                    orders.close(stream, table.version(), Duration.ZERO);
                });
    }

    private long timeout() {
        return times.disseminateTimeout().toNanos();
    }

    /** When {@link #proceed} has something to do even if nothing changes; {@code Long.MAX_VALUE} for never. */
    long nextTimeout() {
        if (members.isEmpty()) {
            return NEVER;
        }
        long next = members.values().stream()
                .mapToLong(member -> member.deadline)
                .min()
                .orElse(NEVER);
        if (registry.hasChangedSince(table)) {
            return Math.min(next, nextTableAt);
        }
        return isReleasePending() ? Math.min(next, nextReleaseAt) : next;
    }

    /** The number of connected hosts. */
    int size() {
        return members.size();
    }
}
