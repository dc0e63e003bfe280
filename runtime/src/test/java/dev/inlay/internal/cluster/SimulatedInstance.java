package dev.inlay.internal.cluster;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.placement.Placement;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/** The real membership, placement and name resolution of an instance, with actors that only take time to end. */
final class SimulatedInstance implements Placement.MoveListener {

    static final String TYPE = "Counter";
    static final AppIdentity APP = new AppIdentity("shop", "");

    /** Fewer than in production, where computing the rings of 200 instances is the work of 200 machines. */
    private static final int POINTS = 3;

    final PeerAddress address;
    final SimulatedClock.Process process;
    final SimulatedDatabase.Connection connection;
    final ClusterMember member;
    final Placement placement;

    /** By id, with their end if it has begun. */
    private final Map<String, Mono<Void>> actors = new TreeMap<>();

    private final Supplier<Duration> drainTime;

    boolean isPortOpen;
    boolean isStopping;

    SimulatedInstance(
            String id,
            PeerAddress address,
            SimulatedClock.Process process,
            SimulatedDatabase database,
            Duration lease,
            Supplier<Duration> drainTime) {
        this.address = address;
        this.process = process;
        this.drainTime = drainTime;
        this.connection = database.new Connection(process);
        this.member = new ClusterMember(id, APP, false, Mono.empty(), lease, POINTS, TimeSource.of(process));
        this.placement = member.placement();
        placement.onMove(this);
    }

    /** In the order of the runtime, like {@link #stop}. */
    void start() {
        placement.host(Set.of(TYPE)).subscribe();
        member.join(connection)
                .then(Mono.defer(() -> {
                    isPortOpen = true;
                    placement.start(address);
                    return member.nameResolver().register(APP, address);
                }))
                .subscribe();
    }

    void stop() {
        isStopping = true;
        Mono.when(placement.host(Set.of()), member.nameResolver().unregister().doOnSuccess(done -> isPortOpen = false))
                .then(member.leave())
                .subscribe(null, null, process::kill);
    }

    /** Whether a call of this actor could run here now, or one could be running. */
    boolean runs(String id) {
        return actors.containsKey(id) && !process.isKilled() && (process.isRunning() || member.hasLease());
    }

    /** False while its previous activation is ending. */
    boolean activate(String id) {
        actors.putIfAbsent(id, null);
        return actors.get(id) == null;
    }

    @Override
    public Mono<Void> moved(Set<String> types, boolean isConnected) {
        if (!isConnected) {
            actors.clear();
            return Mono.empty();
        }
        List<Mono<Void>> ends = new ArrayList<>();
        for (String id : elsewhere()) {
            ends.add(actors.computeIfAbsent(id, this::end));
        }
        return Mono.when(ends);
    }

    private Mono<Void> end(String id) {
        List<Mono<Void>> self = new ArrayList<>();
        self.add(Mono.delay(drainTime.get(), process)
                .doOnNext(over -> actors.remove(id, self.get(0)))
                .then()
                .cache());
        return self.get(0);
    }

    private List<String> elsewhere() {
        return actors.keySet().stream()
                .filter(id -> !placement.belongsHere(TYPE, id))
                .toList();
    }

    @Override
    public Set<Map.Entry<String, String>> draining(int limit) {
        return elsewhere().stream().map(id -> Map.entry(TYPE, id)).collect(Collectors.toSet());
    }
}
