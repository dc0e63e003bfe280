package dev.inlay.internal.actor;

import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.internal.placement.Placement;
import dev.inlay.peer.PeerAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * The placement of one instance, which may follow an old table for a while. So several instances can believe to host the same actor,
 * much more often than with a real placement service.
 */
final class SimulatedPlacement implements Placement {

    private final int self;
    private final AtomicReference<Sinks.Empty<Void>> change = new AtomicReference<>(Sinks.empty());
    private @Nullable MoveListener listener;
    private int version;
    private int epoch;
    private boolean isMoving;

    Duration takeoverTime = Duration.ZERO;

    SimulatedPlacement(int self) {
        this.self = self;
    }

    @Override
    public Duration takeoverTime() {
        return takeoverTime;
    }

    /** The instance that hosts an actor by a table. */
    static int owner(String id, int version) {
        return Math.floorMod((id + "/" + version).hashCode() * 31, ActorSimulation.INSTANCES);
    }

    void follow(int newVersion) {
        version = newVersion;
        isMoving = true;
        signalChange();
        Mono<Void> moved = listener == null ? Mono.empty() : listener.moved(Set.of(SimulatedInstance.TYPE), true);
        moved.subscribe(null, null, () -> {
            isMoving = false;
            signalChange();
        });
    }

    private void signalChange() {
        epoch++;
        change.getAndSet(Sinks.empty()).tryEmitEmpty();
    }

    @Override
    public void onMove(MoveListener moves) {
        listener = moves;
    }

    @Override
    public void start(PeerAddress address) {}

    @Override
    public Mono<Void> host(Set<String> types) {
        return Mono.empty();
    }

    @Override
    public @Nullable ActorLocation find(String type, String id) {
        int owner = owner(id, version);
        return isMoving ? null : new ActorLocation(new PeerAddress("instance", owner), "lab", owner == self);
    }

    @Override
    public Mono<ActorLocation> locate(String type, String id) {
        return Mono.defer(() -> {
            Mono<Void> next = nextChange();
            ActorLocation location = find(type, id);
            return location == null ? next.then(locate(type, id)) : Mono.just(location);
        });
    }

    @Override
    public boolean belongsHere(String type, String id) {
        return owner(id, version) == self;
    }

    @Override
    public Mono<Void> nextChange() {
        return Objects.requireNonNull(change.get()).asMono();
    }

    @Override
    public int epoch() {
        return epoch;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public String status() {
        return "simulated";
    }

    @Override
    public Mono<Void> close() {
        return Mono.empty();
    }
}
