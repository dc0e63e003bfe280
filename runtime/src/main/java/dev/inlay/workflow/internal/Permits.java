package dev.inlay.workflow.internal;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.internal.RuntimeActors;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Runs work within a limit of concurrency for all instances together, with a permit of the {@link PermitHost}. Thread-safe. */
record Permits(RuntimeActors actors, ActorTypes types) {

    /** @param name of the limit */
    <T> Mono<T> run(String name, int limit, Mono<T> work) {
        // A name can have characters that the id of an actor cannot.
        ActorKey actor = new ActorKey(
                types.permits(),
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString());
        MessageHeaders headers = MessageHeaders.of(PermitHost.LIMIT, Integer.toString(limit));
        return Mono.defer(() -> {
            AtomicReference<String> method = new AtomicReference<>(PermitHost.WAIT);
            Sinks.Empty<Void> granted = Sinks.empty();
            Flux<InvokeResponse> grants = actors.follow(actor, () -> {
                String next = method.getAndUpdate(last -> last.equals(PermitHost.WAIT) ? PermitHost.WAIT_AGAIN : last);
                return new InvokeRequest("", "POST", next, "", headers, MessageBody.empty(), next);
            });
            return Mono.using(
                    () -> grants.subscribe(grant -> {
                        method.set(PermitHost.HOLD);
                        granted.tryEmitEmpty();
                    }),
                    stream -> granted.asMono().then(work),
                    Disposable::dispose);
        });
    }
}
