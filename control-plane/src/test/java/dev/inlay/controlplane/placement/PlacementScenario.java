package dev.inlay.controlplane.placement;

import dev.inlay.controlplane.placement.DisseminationRounds.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A namespace with named hosts and its own clock. Records the orders as text: receiver, order, version, content. */
final class PlacementScenario implements OrderSink {

    static final Duration TIMEOUT = Duration.ofSeconds(8);
    static final Duration LEASE = Duration.ofSeconds(3);

    private final NamespacePlacement placement;
    private final Map<String, Long> streams = new HashMap<>();
    private final Map<Long, PlacedHost> hosts = new HashMap<>();
    private final List<String> orders = new ArrayList<>();
    private long lastStream;
    private long now;

    PlacementScenario() {
        this(Duration.ZERO);
    }

    PlacementScenario(Duration coalesceWindow) {
        placement = new NamespacePlacement(new PlacementTimes(TIMEOUT, coalesceWindow, LEASE), this);
    }

    /** Connects a host as daprd does. */
    void join(String name, String... actorTypes) {
        placement.join(connect(name, actorTypes), host(name), now);
    }

    /** Connects a host that acknowledges versions for itself. */
    void joinVersioned(String name, String... actorTypes) {
        placement.joinVersioned(connect(name, actorTypes), host(name), now);
    }

    private long connect(String name, String... actorTypes) {
        streams.put(name, ++lastStream);
        hosts.put(lastStream, new PlacedHost(name, 0, name, "lab", 20, List.of(actorTypes)));
        return lastStream;
    }

    void leave(String name) {
        placement.leave(stream(name), now);
    }

    /** Sends the answer of a daprd to an order of this version. */
    void answer(String name, Operation operation, long version) {
        placement.receive(stream(name), host(name), operation, OptionalLong.of(version), now);
    }

    /** Sends a message without operation and version, as clients of early versions do. */
    void answerWithoutOperation(String name) {
        placement.receive(stream(name), host(name), Operation.UNKNOWN, OptionalLong.empty(), now);
    }

    /** Answers all three orders of a round for these hosts. */
    void completeRound(long version, String... names) {
        for (Operation operation : List.of(Operation.LOCK, Operation.UPDATE, Operation.UNLOCK)) {
            for (String name : names) {
                answer(name, operation, version);
            }
        }
    }

    void report(String name, String... actorTypes) {
        hosts.put(stream(name), new PlacedHost(name, 0, name, "lab", 20, List.of(actorTypes)));
        placement.receive(stream(name), host(name), Operation.REPORT, OptionalLong.empty(), now);
    }

    void acknowledge(String name, long version) {
        placement.receiveStatus(stream(name), host(name), version, now);
    }

    /** Reports that a host still runs actors that have moved. Returns the {@code waits_for_draining} of its next lease. */
    boolean reportDraining(String name, long version) {
        placement.receiveDraining(stream(name), version, now);
        return placement.waitsForDraining(stream(name));
    }

    /** The hosts that would get a report of this one about the actors that it is draining. */
    List<String> waitingFor(String name, long version) {
        return placement.waitingFor(stream(name), version).stream()
                .map(stream -> Objects.requireNonNull(hosts.get(stream)).name())
                .toList();
    }

    void elapse(Duration time) {
        long end = now + time.toNanos();
        while (placement.nextTimeout() <= end) {
            now = Math.max(now, placement.nextTimeout());
            placement.proceed(now);
        }
        now = end;
    }

    /** The orders since the last call. */
    List<String> takeOrders() {
        List<String> taken = List.copyOf(orders);
        orders.clear();
        return taken;
    }

    private long stream(String name) {
        return Objects.requireNonNull(streams.get(name));
    }

    private PlacedHost host(String name) {
        return Objects.requireNonNull(hosts.get(stream(name)));
    }

    private void record(long stream, String order) {
        orders.add(Objects.requireNonNull(hosts.get(stream)).name() + ": " + order);
    }

    private static String describe(PlacementHosts table) {
        Map<String, Object> hosts = new TreeMap<>();
        table.actorTypes().forEach(type -> hosts.put(type, table.hosts(type)));
        return table.version() + " " + hosts;
    }

    @Override
    public void lock(long stream, long version) {
        record(stream, "lock " + version);
    }

    @Override
    public void update(long stream, PlacementHosts table) {
        record(stream, "update " + describe(table));
    }

    @Override
    public void unlock(long stream, long version) {
        record(stream, "unlock " + version);
    }

    @Override
    public void assign(long stream, PlacementHosts table, List<EarlierRing> earlier) {
        String waits = earlier.stream()
                .map(ring -> " except " + ring.actorType() + " of " + ring.holders() + " in " + ring.hosts())
                .collect(Collectors.joining());
        record(stream, "assign " + describe(table) + waits);
    }

    @Override
    public void close(long stream, long version, Duration exclusion) {
        record(stream, "close " + version + (exclusion.isZero() ? "" : " for " + exclusion.toSeconds() + " s"));
    }
}
