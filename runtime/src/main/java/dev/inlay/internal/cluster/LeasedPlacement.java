package dev.inlay.internal.cluster;

import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.internal.placement.LocalPlacement;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.state.StoreLease;
import dev.inlay.peer.PeerAddress;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** All actors are in this process while it has the lease of their store. Until then, calls wait. Thread-safe. */
public final class LeasedPlacement implements Placement {

    private final LocalPlacement local;
    private final StoreLease lease;

    public LeasedPlacement(String appId, StoreLease lease) {
        this.local = new LocalPlacement(appId);
        this.lease = lease;
        lease.onChange(term -> local.ownerChanged(term == null));
    }

    @Override
    public void onMove(MoveListener listener) {
        local.onMove(listener);
    }

    @Override
    public void start(PeerAddress self) {}

    @Override
    public Mono<Void> host(Set<String> types) {
        return local.host(types);
    }

    @Override
    public @Nullable ActorLocation find(String type, String id) {
        return lease.isHeld() ? local.find(type, id) : null;
    }

    @Override
    public Mono<ActorLocation> locate(String type, String id) {
        return local.locate(type, id).delayUntil(here -> lease.whenHeld());
    }

    @Override
    public boolean belongsHere(String type, String id) {
        return lease.isHeld() && local.belongsHere(type, id);
    }

    @Override
    public Mono<Void> nextChange() {
        return local.nextChange();
    }

    @Override
    public int epoch() {
        return local.epoch();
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
        return local.status();
    }

    @Override
    public Mono<Void> close() {
        return local.close();
    }
}
