package dev.inlay.internal.placement;

import dev.inlay.peer.PeerAddress;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Placement without a placement service: all actors are in this process. */
public final class LocalPlacement implements Placement {

    /** Never called, but a location needs an address. */
    private static final PeerAddress NO_ADDRESS = new PeerAddress("127.0.0.1", 0);

    private final ActorLocation here;
    private final AtomicReference<Sinks.Empty<Void>> nextChange = new AtomicReference<>(Sinks.empty());
    private volatile Set<String> hosted = Set.of();
    private volatile int epoch;
    private volatile @Nullable MoveListener listener;

    public LocalPlacement(String appId) {
        this.here = new ActorLocation(NO_ADDRESS, appId, true);
    }

    @Override
    public void onMove(MoveListener moves) {
        listener = moves;
    }

    @Override
    public void start(PeerAddress self) {}

    @Override
    public Mono<Void> host(Set<String> types) {
        return Mono.defer(() -> {
            Set<String> removed = replace(types);
            nextChange.getAndSet(Sinks.empty()).tryEmitEmpty();
            MoveListener moves = listener;
            return removed.isEmpty() || moves == null ? Mono.empty() : moves.moved(removed, true);
        });
    }

    /** @param isLost whether another instance has taken the actors over; otherwise this one has */
    public void ownerChanged(boolean isLost) {
        synchronized (this) {
            epoch++;
        }
        MoveListener moves = listener;
        if (isLost && moves != null) {
            moves.moved(hosted, false).subscribe();
        }
        nextChange.getAndSet(Sinks.empty()).tryEmitEmpty();
    }

    /** Returns the types that are no longer hosted. */
    private synchronized Set<String> replace(Set<String> types) {
        Set<String> removed = new HashSet<>(hosted);
        removed.removeAll(types);
        hosted = Set.copyOf(types);
        epoch++;
        return removed;
    }

    @Override
    public @Nullable ActorLocation find(String type, String id) {
        return hosted.contains(type) ? here : null;
    }

    @Override
    public Mono<ActorLocation> locate(String type, String id) {
        return Mono.fromSupplier(() -> find(type, id));
    }

    @Override
    public boolean belongsHere(String type, String id) {
        return hosted.contains(type);
    }

    @Override
    public Mono<Void> nextChange() {
        return Objects.requireNonNull(nextChange.get()).asMono();
    }

    @Override
    public int epoch() {
        return epoch;
    }

    @Override
    public boolean isShared() {
        return false;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public String status() {
        return "placement: local";
    }

    @Override
    public Mono<Void> close() {
        return host(Set.of());
    }
}
