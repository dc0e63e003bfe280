package dev.inlay.internal.cluster;

import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.PeerAddress;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Sends each call of an actor over the network or through the database. Only calls within one application can take the database. */
record RoutedActorCalls(String ownAppId, MemberMailbox mailbox, OutgoingActorCalls network, OutgoingActorCalls database)
        implements OutgoingActorCalls {

    private Mono<OutgoingActorCalls> route(PeerAddress address, String appId) {
        if (appId.equals(ownAppId)) {
            return mailbox.isUsedFor(address).map(isUsed -> isUsed ? database : network);
        }
        return PortlessAddress.is(address)
                ? Mono.error(InlayException.of(
                        ActorError.INVOKE, PortlessAddress.explain(appId, "a call of another application's actor")))
                : Mono.just(network);
    }

    @Override
    public Mono<InvokeResponse> invoke(
            PeerAddress address, String appId, String type, String id, InvokeRequest request) {
        return route(address, appId).flatMap(calls -> calls.invoke(address, appId, type, id, request));
    }

    @Override
    public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
        return route(address, appId).flatMap(calls -> calls.remind(address, appId, reminder));
    }

    @Override
    public Flux<InvokeResponse> stream(
            PeerAddress address, String appId, String type, String id, InvokeRequest request) {
        return route(address, appId).flatMapMany(calls -> calls.stream(address, appId, type, id, request));
    }
}
