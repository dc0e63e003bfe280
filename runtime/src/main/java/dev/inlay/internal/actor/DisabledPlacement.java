package dev.inlay.internal.actor;

import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.internal.placement.Placement;
import dev.inlay.peer.PeerAddress;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Without placement, there are no actors. */
public enum DisabledPlacement implements Placement {
    INSTANCE;

    @Override
    public void onMove(MoveListener listener) {}

    @Override
    public void start(PeerAddress self) {}

    @Override
    public Mono<Void> host(Set<String> types) {
        return Mono.empty();
    }

    @Override
    public @Nullable ActorLocation find(String type, String id) {
        return null;
    }

    @Override
    public Mono<ActorLocation> locate(String type, String id) {
        return Mono.error(() -> InlayException.of(ActorError.NO_PLACEMENT));
    }

    @Override
    public boolean belongsHere(String type, String id) {
        return false;
    }

    @Override
    public Mono<Void> nextChange() {
        return Mono.never();
    }

    @Override
    public int epoch() {
        return 0;
    }

    @Override
    public boolean isShared() {
        return false;
    }

    @Override
    public boolean isReady() {
        return false;
    }

    @Override
    public String status() {
        return "placement: disconnected";
    }

    @Override
    public Mono<Void> close() {
        return Mono.empty();
    }
}
