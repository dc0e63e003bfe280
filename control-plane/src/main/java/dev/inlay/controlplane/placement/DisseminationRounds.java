package dev.inlay.controlplane.placement;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Dapr's protocol for the hosts of a namespace: each table is sent in a round of three orders, and the next order
 * follows when all hosts have answered the last one.
 * <ul>
 * <li>{@code lock}: a new table follows.
 * <li>{@code update}: the host follows the table and stops its actors that now belong to others. It still holds back
 * calls to actors that may have moved.
 * <li>{@code unlock}: all hosts have stopped theirs, so the moved actors can start.
 * </ul>
 *
 * <p>What happens during a round is collected for the next one, except for changed actor types of a host, which restart
 * the round. Hosts that have not answered when the time of a round is over are removed, and a new round starts. A host
 * without actors that connects between two rounds gets the three orders alone, and its answers do not count.
 *
 * <p>Not thread-safe.
 */
final class DisseminationRounds {

    private static final long NEVER = Long.MAX_VALUE;

    private final HostRegistry registry;
    private final ActorClaims claims;
    private final OrderSink orders;
    private final PlacementTimes times;
    private final SlowHostBackoff slowHosts;
    private final Map<Long, PlacedHost> members = new LinkedHashMap<>();
    private final Map<Long, Newcomer> newcomers = new LinkedHashMap<>();
    private final Set<Long> awaited = new HashSet<>();

    /** What the members are to answer; {@code REPORT} between two rounds. */
    private Operation step = Operation.REPORT;

    private PlacementHosts table = PlacementHosts.EMPTY;
    private boolean isRoundRequested;
    private long deadline;
    private long pausedUntil;
    private long blockedSince = NEVER;

    /** The operation of a message from a host. Clients before Dapr 1.16 do not set it. */
    enum Operation {
        UNKNOWN,
        REPORT,
        LOCK,
        UPDATE,
        UNLOCK
    }

    private record Newcomer(PlacedHost host, long excludedUntil) {}

    DisseminationRounds(HostRegistry registry, ActorClaims claims, OrderSink orders, PlacementTimes times) {
        this.registry = registry;
        this.claims = claims;
        this.orders = orders;
        this.times = times;
        this.slowHosts = new SlowHostBackoff(times.disseminateTimeout());
    }

    void join(long stream, PlacedHost host) {
        newcomers.put(stream, new Newcomer(host, slowHosts.excludedUntil(host.name())));
    }

    /** @param version the version that the host answers to, if it names one */
    void receive(long stream, PlacedHost host, Operation operation, OptionalLong version, long now) {
        Newcomer newcomer = newcomers.get(stream);
        if (newcomer != null) {
            if (operation == Operation.REPORT || operation == Operation.UNKNOWN) {
                newcomers.put(stream, new Newcomer(host, newcomer.excludedUntil));
            }
            return;
        }
        if (!members.containsKey(stream) || version.isPresent() && version.getAsLong() < table.version()) {
            return;
        }
        Operation meant = operation == Operation.UNKNOWN ? step : operation;
        if (meant == Operation.REPORT) {
            report(stream, host, operation, now);
        } else if (meant == step && awaited.remove(stream) && step == Operation.UPDATE) {
            claims.acknowledge(stream, table.version());
        }
    }

    private void report(long stream, PlacedHost host, Operation operation, long now) {
        members.put(stream, host);
        if (registry.put(stream, host)) {
            start(now);
        } else if (operation == Operation.REPORT && step == Operation.REPORT && !host.hasActors()) {
            sendAlone(stream);
        }
    }

    void leave(long stream, long now) {
        Newcomer newcomer = newcomers.remove(stream);
        if (newcomer != null) {
            isRoundRequested |= newcomer.host.hasActors() && newcomer.excludedUntil <= now;
        } else if (members.remove(stream) != null) {
            awaited.remove(stream);
            registry.remove(stream);
            claims.end(stream);
        }
    }

    /** Sends the orders that are due. To be called after each change, and when {@link #nextTimeout} is reached. */
    void proceed(long now) {
        if (!awaited.isEmpty() && now >= deadline) {
            removeLateMembers(now);
        }
        while (step != Operation.REPORT && awaited.isEmpty() && !isBlocked(now)) {
            next(now);
        }
        if (step == Operation.REPORT && now >= pausedUntil) {
            List<Long> admitted = admitNewcomers(now);
            if (!members.isEmpty() && (isRoundRequested || registry.hasChangedSince(table))) {
                start(now);
            } else {
                admitted.forEach(this::sendAlone);
            }
        }
    }

    /**
     * Whether the actors that this table moves to members may still run on a host that acknowledges versions for itself.
     * Such a host has its own time limit, so the round's is extended.
     */
    private boolean isBlocked(long now) {
        if (step == Operation.UPDATE && !members.isEmpty() && !claims.haveVersionedHostsReached(table.version())) {
            blockedSince = Math.min(blockedSince, now);
            return true;
        }
        if (blockedSince != NEVER) {
            deadline += now - blockedSince;
            blockedSince = NEVER;
        }
        return false;
    }

    private void next(long now) {
        awaited.addAll(members.keySet());
        switch (step) {
            case LOCK -> {
                step = Operation.UPDATE;
                members.keySet().forEach(stream -> orders.update(stream, table));
            }
            case UPDATE -> {
                step = Operation.UNLOCK;
                members.keySet().forEach(stream -> orders.unlock(stream, table.version()));
            }
            default -> {
                step = Operation.REPORT;
                awaited.clear();
                members.values().forEach(host -> slowHosts.recordSuccess(host.name()));
                pausedUntil = now + times.coalesceWindow().toNanos();
            }
        }
    }

    private void start(long now) {
        admitNewcomers(now);
        isRoundRequested = false;
        blockedSince = NEVER;
        table = registry.next(table);
        step = Operation.LOCK;
        awaited.addAll(members.keySet());
        deadline = now + times.disseminateTimeout().toNanos();
        members.forEach((stream, host) -> {
            claims.add(stream, host, table, false);
            orders.lock(stream, table.version());
        });
    }

    private List<Long> admitNewcomers(long now) {
        List<Long> admitted = newcomers.entrySet().stream()
                .filter(newcomer -> newcomer.getValue().excludedUntil <= now)
                .map(Map.Entry::getKey)
                .toList();
        for (long stream : admitted) {
            PlacedHost host = Objects.requireNonNull(newcomers.remove(stream)).host;
            members.put(stream, host);
            registry.put(stream, host);
        }
        return admitted;
    }

    private void sendAlone(long stream) {
        PlacementHosts latest = registry.latest();
        orders.lock(stream, latest.version());
        orders.update(stream, latest);
        orders.unlock(stream, latest.version());
    }

    private void removeLateMembers(long now) {
        for (long stream : awaited) {
            PlacedHost host = Objects.requireNonNull(members.remove(stream));
            registry.remove(stream);
            claims.endAt(stream, now + times.lease().toNanos());
            Duration exclusion = slowHosts.recordDelay(host.name(), now);
            orders.close(stream, table.version(), exclusion);
        }
        awaited.clear();
        step = Operation.REPORT;
        pausedUntil = now;
        isRoundRequested = true;
    }

    /** When {@link #proceed} has something to do even if nothing changes; {@code Long.MAX_VALUE} for never. */
    long nextTimeout() {
        if (step != Operation.REPORT) {
            return awaited.isEmpty() ? NEVER : deadline;
        }
        long next = newcomers.values().stream()
                .mapToLong(newcomer -> Math.max(pausedUntil, newcomer.excludedUntil))
                .min()
                .orElse(NEVER);
        boolean isRoundDue = !members.isEmpty() && (isRoundRequested || registry.hasChangedSince(table));
        return isRoundDue ? Math.min(next, pausedUntil) : next;
    }

    /** The number of connected hosts. */
    int size() {
        return members.size() + newcomers.size();
    }
}
