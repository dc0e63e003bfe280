package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodNotFoundException;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.time.Handoff;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Routes calls with a stream of responses, as Dapr's {@code CallActorStream}. They hold no turn, so they never delay a move. Thread-safe. */
final class ActorStreams {

    /** What an open stream holds beside the body of its request, in bytes. */
    private static final int STREAM_SIZE = 10 << 10;

    private static final Backoff RECONNECT = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10), 2);

    /** The former host may learn of a move later, and would take the end of a stream for a cancellation. */
    private static final Duration OVERLAP = Duration.ofSeconds(1);

    private final Placement placement;
    private final ActiveActors actors;
    private final OutgoingActorCalls remote;
    private final TimeSource time;
    private final ActorBudget budget = ActorBudget.ofHeap("streams");

    ActorStreams(Placement placement, ActiveActors actors, OutgoingActorCalls remote, TimeSource time) {
        this.placement = placement;
        this.actors = actors;
        this.remote = remote;
        this.time = time;
    }

    /** The responses of whichever instance has the actor. Reconnects with a back-off, and at once when the actor moves. Never ends. */
    Flux<InvokeResponse> follow(ActorKey actor, Supplier<InvokeRequest> request) {
        return repeated(locations(actor)
                .mapNotNull(location -> location.orElse(null))
                .flatMap(location ->
                        repeated(open(location, actor, request)).takeUntilOther(awaitMove(actor, location))));
    }

    Flux<InvokeResponse> once(ActorKey actor, Supplier<InvokeRequest> request) {
        return locations(actor)
                .next()
                .flatMapMany(location -> open(
                        location.orElseThrow(() -> InlayException.of(ActorError.NO_ADDRESS, actor)), actor, request));
    }

    /** Cheaper than a stream for one response, because such calls reuse their gRPC streams. See {@link RuntimeHost#needsNoTurn}. */
    Mono<InvokeResponse> callRemoteOnce(ActorKey actor, InvokeRequest request) {
        return Mono.defer(() -> {
            ActorLocation location = placement.find(actor.type(), actor.id());
            return location == null || location.isLocal()
                    ? Mono.error(InlayException.of(ActorError.NO_ADDRESS, actor))
                    : remote.invoke(location.address(), location.appId(), actor.type(), actor.id(), request);
        });
    }

    private Mono<?> awaitMove(ActorKey actor, ActorLocation from) {
        return locations(actor)
                .filter(location -> !location.equals(Optional.of(from)))
                .next()
                .delayElement(OVERLAP, time.scheduler());
    }

    private Flux<InvokeResponse> repeated(Flux<InvokeResponse> stream) {
        return stream.onErrorComplete().repeatWhen(Repetitions.after(RECONNECT, time));
    }

    private Flux<InvokeResponse> open(ActorLocation location, ActorKey actor, Supplier<InvokeRequest> next) {
        return Flux.defer(() -> {
            InvokeRequest request = next.get();
            return location.isLocal()
                    ? here(actor, request)
                    : remote.stream(location.address(), location.appId(), actor.type(), actor.id(), request);
        });
    }

    /** For another instance. A move is a failure, because daprd takes the end of a stream for the status that it was waiting for. */
    Flux<InvokeResponse> serve(ActorKey actor, InvokeRequest request) {
        Flux<InvokeResponse> responses = locations(actor)
                .switchMap(location -> location.filter(ActorLocation::isLocal).isPresent()
                        ? here(actor, request).materialize()
                        : Flux.error(ActorRouter::moved))
                .dematerialize();
        byte[] body = request.body().bufferedBytes();
        long bytes = STREAM_SIZE + (body == null ? 0L : body.length);
        return Flux.using(() -> budget.permit(actor, bytes), permit -> responses, RefCountedPermit::release);
    }

    private Flux<InvokeResponse> here(ActorKey actor, InvokeRequest request) {
        Actors.ActorNames.check("actorId", actor.id());
        if (!actors.hosts(actor.type())) {
            return Flux.error(ActorRouter::moved);
        }
        return actors.type(actor.type()).host() instanceof RuntimeHost host
                ? host.stream(actor, request)
                : Flux.error(new ActorMethodNotFoundException(actor, request.method()));
    }

    /** The location of an actor, and each later one; empty while no instance hosts its type. */
    private Flux<Optional<ActorLocation>> locations(ActorKey actor) {
        return Flux.defer(() -> {
                    Mono<Void> change = Handoff.fromCaller(placement.nextChange(), time.detachedScheduler());
                    return Handoff.fromCaller(placement.locate(actor.type(), actor.id()), time.detachedScheduler())
                            .singleOptional()
                            .concatWith(change.then(Mono.empty()));
                })
                .repeat()
                .distinctUntilChanged();
    }
}
