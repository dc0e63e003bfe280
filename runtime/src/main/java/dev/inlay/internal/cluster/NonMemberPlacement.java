package dev.inlay.internal.cluster;

import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.internal.placement.Placement;
import dev.inlay.peer.PeerAddress;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Finds the actors of a {@link NonMember}. Actors only ever move to this instance, so it need not follow the moves among members. Thread-safe. */
record NonMemberPlacement(NonMember nonMember, Placement alone, Placement cluster) implements Placement {

    @Override
    public void onMove(MoveListener listener) {
        alone.onMove(listener);
    }

    @Override
    public void start(PeerAddress self) {
        alone.start(self);
    }

    @Override
    public Mono<Void> host(Set<String> types) {
        return alone.host(types);
    }

    @Override
    public @Nullable ActorLocation find(String type, String id) {
        return nonMember.isDecided() ? (nonMember.isRemote(type) ? cluster : alone).find(type, id) : null;
    }

    /** If the members have no host left, a call waits for a new one or until this instance detaches. */
    @Override
    public Mono<ActorLocation> locate(String type, String id) {
        return nonMember.decide().then(Mono.defer(() -> {
            Mono<Void> next = cluster.nextChange();
            return nonMember.isRemote(type)
                    ? Mono.justOrEmpty(cluster.find(type, id))
                            .switchIfEmpty(next.then(Mono.defer(() -> locate(type, id))))
                    : alone.locate(type, id);
        }));
    }

    @Override
    public boolean belongsHere(String type, String id) {
        return !nonMember.isRemote(type) && alone.belongsHere(type, id);
    }

    @Override
    public Mono<Void> nextChange() {
        return Mono.firstWithSignal(alone.nextChange(), cluster.nextChange());
    }

    @Override
    public int epoch() {
        return alone.epoch() + cluster.epoch();
    }

    @Override
    public Duration takeoverTime() {
        return cluster.takeoverTime();
    }

    @Override
    public boolean isShared() {
        return nonMember.isAttached();
    }

    @Override
    public boolean isReady() {
        return alone.isReady();
    }

    @Override
    public String status() {
        return (nonMember.isAttached() ? cluster : alone).status();
    }

    @Override
    public Mono<Void> close() {
        return alone.close();
    }
}
