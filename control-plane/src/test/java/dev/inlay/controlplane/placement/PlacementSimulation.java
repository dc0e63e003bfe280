package dev.inlay.controlplane.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates placement and up to eight hosts in virtual time. Hosts start, stop, crash, change their actor types, are cut
 * off and slow; placement restarts. After a few such disturbances is a pause, in which all must get in order again. The
 * same seed repeats the same run.
 */
final class PlacementSimulation implements OrderSink {

    static final long MILLISECOND = 1_000_000;
    static final long SECOND = 1000 * MILLISECOND;
    static final long LEASE = 3 * SECOND;

    private static final int MAX_DISTURBANCES = 5;
    private static final long MIN_PAUSE = 900 * SECOND;
    private static final int MAX_ADDITIONAL_PAUSE = 3600;
    private static final int JOURNAL_SIZE = 100;

    final SampleActors actors = new SampleActors();
    final Random random;
    final List<SimulatedHost> hosts = new ArrayList<>();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::time).thenComparingLong(Event::number));
    private final Disturbances disturbances;
    private NamespacePlacement placement = newPlacement();
    private final @Nullable Deque<String> journal;
    private long now;
    private long lastEvent;
    private long lastStream;

    private record Event(long time, long number, Runnable action) {}

    /** What a host does to placement. */
    interface Message {
        void deliver(NamespacePlacement placement, long now);
    }

    /**
     * @param respectOthers whether versioned hosts leave the actors alone that others may still run
     * @param hasJournal whether an error contains the last orders, which takes longer
     */
    PlacementSimulation(long seed, boolean respectOthers, boolean hasJournal) {
        this.random = new Random(seed);
        this.journal = hasJournal ? new ArrayDeque<>() : null;
        this.disturbances = new Disturbances(this, respectOthers);
    }

    private NamespacePlacement newPlacement() {
        return new NamespacePlacement(
                new PlacementTimes(Duration.ofSeconds(8), Duration.ZERO, Duration.ofNanos(LEASE)), this);
    }

    /** Runs for this time. Throws an {@link AssertionError} at the first broken promise. */
    void run(Duration time) {
        try {
            runUntil(time.toNanos());
        } catch (AssertionError e) {
            throw new AssertionError(
                    "after " + Duration.ofNanos(now) + ": " + e.getMessage()
                            + (journal == null ? "" : "\n" + String.join("\n", journal)),
                    e);
        }
    }

    private void runUntil(long end) {
        while (now < end) {
            for (int count = 1 + random.nextInt(MAX_DISTURBANCES); count > 0; count--) {
                disturbances.next();
                runFor(random.nextInt(2) * random.nextInt(5000) * MILLISECOND);
            }
            runFor(MIN_PAUSE + random.nextInt(MAX_ADDITIONAL_PAUSE) * SECOND);
            checkOrder();
        }
    }

    private void runFor(long duration) {
        long end = now + duration;
        while (true) {
            long timeout = placement.nextTimeout();
            Event next = events.peek();
            long time = next == null ? timeout : Math.min(next.time, timeout);
            if (time > end) {
                now = end;
                return;
            }
            now = Math.max(now, time);
            if (next != null && next.time <= timeout) {
                events.remove().action.run();
            } else {
                placement.proceed(now);
            }
            checkSingleInstances();
        }
    }

    void after(long delay, Runnable action) {
        events.add(new Event(now + delay, lastEvent++, action));
    }

    /** Opens a new connection. */
    void connect(SimulatedHost host) {
        host.connect(++lastStream);
    }

    /** Does something that takes longer the slower a host is, unless its connection ends before. */
    void work(SimulatedHost host, Runnable task) {
        long stream = host.stream;
        host.lastWorkEnd = Math.max(host.lastWorkEnd, now + random.nextInt(host.slowness * 1000) * 1000L);
        after(host.lastWorkEnd - now, () -> {
            if (host.isConnected && host.stream == stream) {
                task.run();
            }
        });
    }

    /** Sends a message to placement. It is lost if placement restarts meanwhile. */
    void send(SimulatedHost host, Message message) {
        NamespacePlacement addressee = placement;
        long stream = host.stream;
        host.lastArrivalThere = Math.max(host.lastArrivalThere, now + latency());
        after(host.lastArrivalThere - now, () -> {
            if (placement == addressee && !(host.stream == stream && host.isCutOff)) {
                message.deliver(placement, now);
            }
        });
    }

    private void receive(long stream, Supplier<String> description, Consumer<SimulatedHost> order) {
        record(stream, description);
        hosts.stream().filter(host -> host.stream == stream).findFirst().ifPresent(host -> {
            host.lastArrivalHere = Math.max(host.lastArrivalHere, now + latency());
            after(host.lastArrivalHere - now, () -> {
                if (host.isConnected && host.stream == stream && !host.isCutOff) {
                    order.accept(host);
                }
            });
        });
    }

    private void record(long stream, Supplier<String> order) {
        if (journal != null) {
            journal.add(Duration.ofNanos(now) + " " + stream + " " + order.get());
            if (journal.size() > JOURNAL_SIZE) {
                journal.remove();
            }
        }
    }

    /** Placement notices that the stream of a host has ended, after it has received all messages. */
    void end(SimulatedHost host, long delay) {
        NamespacePlacement addressee = placement;
        long stream = host.stream;
        after(Math.max(delay, host.lastArrivalThere - now), () -> addressee.leave(stream, now));
    }

    /** Replaces placement by a new leader, which knows no hosts. */
    void restartPlacement() {
        placement = newPlacement();
    }

    private long latency() {
        int milliseconds = random.nextInt(100) == 0 ? random.nextInt(1000) : random.nextInt(3);
        return milliseconds * MILLISECOND + random.nextInt(1000) * 1000L;
    }

    @Override
    public void lock(long stream, long version) {
        receive(stream, () -> "lock " + version, host -> ((SimulatedDaprd) host).lock(version));
    }

    @Override
    public void update(long stream, PlacementHosts table) {
        receive(stream, () -> "update " + describe(table), host -> ((SimulatedDaprd) host).update(table));
    }

    @Override
    public void unlock(long stream, long version) {
        receive(stream, () -> "unlock " + version, host -> ((SimulatedDaprd) host).unlock(version));
    }

    @Override
    public void assign(long stream, PlacementHosts table, List<EarlierRing> earlier) {
        receive(
                stream,
                () -> "assign " + describe(table) + " " + earlier,
                host -> ((SimulatedVersionedHost) host).assign(table, earlier));
    }

    @Override
    public void close(long stream, long version, Duration exclusion) {
        record(stream, () -> "close " + version);
        hosts.stream()
                .filter(host -> host.isConnected && host.stream == stream)
                .findFirst()
                .ifPresent(host -> {
                    end(host, latency());
                    disturbances.loseConnection(host, 0);
                });
    }

    private static String describe(PlacementHosts table) {
        return table.version() + " "
                + table.hosts().stream()
                        .map(host -> host.name() + host.actorTypes())
                        .toList();
    }

    private void checkSingleInstances() {
        for (int i = 0; i < hosts.size(); i++) {
            SimulatedHost one = hosts.get(i);
            for (int j = 0; one.running != 0 && j < i; j++) {
                SimulatedHost other = hosts.get(j);
                // Dapr lets other daprds continue before a daprd has noticed that its stream is closed.
                boolean isPromised = one instanceof SimulatedVersionedHost
                        || other instanceof SimulatedVersionedHost
                        || !one.isClosed && !other.isClosed;
                if ((one.running & other.running) != 0 && isPromised) {
                    throw new AssertionError("two hosts run the same actor: "
                            + one.describe() + " by version " + one.version + ", and " + other.describe()
                            + " by version " + other.version);
                }
            }
        }
    }

    /** All hosts follow the same table, which contains them, and each actor runs. */
    private void checkOrder() {
        if (hosts.isEmpty()) {
            // A namespace exists as long as it has hosts.
            restartPlacement();
            return;
        }
        PlacementHosts table = placement.table();
        assertThat(table.hosts())
                .containsExactlyInAnyOrderElementsOf(hosts.stream()
                        .map(SimulatedHost::describe)
                        .filter(PlacedHost::hasActors)
                        .toList());
        assertThat(hosts).allSatisfy(host -> assertThat(host.version).isEqualTo(table.version()));
        assertThat(hosts.stream().mapToLong(host -> host.running).reduce(0, (some, more) -> some | more))
                .isEqualTo(SampleActors.of(table.actorTypes()));
        assertThat(placement.connectedHosts()).isEqualTo(hosts.size());
    }
}
