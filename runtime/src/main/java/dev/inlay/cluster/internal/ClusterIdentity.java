package dev.inlay.cluster.internal;

import dev.inlay.component.AppIdentity;
import dev.inlay.peer.PeerCredentials;
import dev.inlay.time.TimeSource;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

final class ClusterIdentity {

    ClusterIdentity(AppIdentity app, @Nullable ClusterKeys keys, TimeSource time) {}

    PeerCredentials credentials() {
        return PeerCredentials.plaintext();
    }

    Mono<Void> start(ClusterStore store) {
        return Mono.empty();
    }

    void close() {}
}
