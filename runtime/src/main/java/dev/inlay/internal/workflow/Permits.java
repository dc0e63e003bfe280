package dev.inlay.internal.workflow;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.actor.RuntimeActors;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Runs work within a limit of concurrency for all instances together, with a permit of the {@link PermitHost}. Thread-safe.
 *
 * @param canWork whether this instance still takes work. Otherwise that stops waiting, and is left to others
 */
record Permits(RuntimeActors actors, ActorTypes types, BooleanSupplier canWork, TimeSource time) {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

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
                return Protocol.request(next, headers, MessageBody.empty());
            });
            if (!canWork.getAsBoolean()) {
                return Mono.error(new NoWorkerException());
            }
            return Mono.using(
                    () -> grants.subscribe(grant -> {
                        method.set(PermitHost.HOLD);
                        granted.tryEmitEmpty();
                    }),
                    stream -> Mono.firstWithSignal(granted.asMono(), failWithoutWorker())
                            .then(work),
                    Disposable::dispose);
        });
    }

    private Mono<Void> failWithoutWorker() {
        return Flux.interval(CHECK_INTERVAL, time.scheduler())
                .filter(tick -> !canWork.getAsBoolean())
                .next()
                .then(Mono.error(NoWorkerException::new));
    }
}
