package dev.inlay.internal.boot;

import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.PeerAddress;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Lets calls of actors in other instances wait for the network.
 *
 * @param network completes when Netty and gRPC have started, and the keys can be used
 * @param calls is asked only then, because it loads gRPC
 */
record DeferredActorCalls(Mono<Void> network, Supplier<OutgoingActorCalls> calls) implements OutgoingActorCalls {

    @Override
    public Mono<InvokeResponse> invoke(
            PeerAddress address, String appId, String type, String id, InvokeRequest request) {
        return network.then(Mono.defer(() -> calls.get().invoke(address, appId, type, id, request)));
    }

    @Override
    public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
        return network.then(Mono.defer(() -> calls.get().remind(address, appId, reminder)));
    }

    @Override
    public Flux<InvokeResponse> stream(
            PeerAddress address, String appId, String type, String id, InvokeRequest request) {
        return network.thenMany(Flux.defer(() -> calls.get().stream(address, appId, type, id, request)));
    }
}
