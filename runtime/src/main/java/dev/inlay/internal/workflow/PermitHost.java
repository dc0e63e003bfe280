package dev.inlay.internal.workflow;

import com.google.protobuf.Empty;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodNotFoundException;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.actor.RuntimeActors;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;

/**
 * The actor type that counts the permits of the limits that all instances share, with an actor for each limit. A permit is an open stream,
 * so it needs no state and no lease: it is back when its work or its instance has ended. When the actor moves, the holders of permits
 * reconnect at once, and those that were waiting a little later. Thread-safe.
 */
final class PermitHost implements ActorHosts.Streaming {

    /** The methods. Each has one response, when the caller has its permit. */
    static final String WAIT = "WaitForPermit";

    static final String WAIT_AGAIN = "WaitForPermitAgain";
    static final String HOLD = "HoldPermit";

    /** The header with the limit, as the caller knows it. */
    static final String LIMIT = "inlay-workflow-limit";

    static final Duration HEAD_START_OF_HOLDERS = Duration.ofSeconds(1);

    private final RuntimeActors actors;
    private final TimeSource time;
    private final Serial serial = new Serial(
            error -> LoggerFactory.getLogger(PermitHost.class).error("Failed to grant a permit for workflows", error));

    /** Those that have a stream. Only in tasks of the serial. */
    private final Map<ActorKey, Semaphore> semaphores = new HashMap<>();

    private static final class Semaphore {

        final Set<FluxSink<InvokeResponse>> holders = new HashSet<>();

        /** With their limits, the oldest first. */
        final Map<FluxSink<InvokeResponse>, Integer> waiting = new LinkedHashMap<>();
    }

    PermitHost(RuntimeActors actors, TimeSource time) {
        this.actors = actors;
        this.time = time;
    }

    @Override
    public Flux<InvokeResponse> stream(ActorKey actor, InvokeRequest request) {
        int limit =
                Integer.parseInt(Objects.requireNonNullElse(request.headers().first(LIMIT), "1"));
        return switch (request.method()) {
            case WAIT -> permit(actor, limit, false);
            case WAIT_AGAIN -> permit(actor, limit, false).delaySubscription(HEAD_START_OF_HOLDERS, time.scheduler());
            case HOLD -> permit(actor, limit, true);
            default -> Flux.error(new ActorMethodNotFoundException(actor, request.method()));
        };
    }

    private Flux<InvokeResponse> permit(ActorKey actor, int limit, boolean isHeld) {
        return Flux.create(caller -> {
            change(actor, semaphore -> {
                if (isHeld) {
                    semaphore.holders.add(caller);
                } else {
                    semaphore.waiting.put(caller, limit);
                }
            });
            caller.onDispose(() -> change(actor, semaphore -> {
                semaphore.holders.remove(caller);
                semaphore.waiting.remove(caller);
            }));
        });
    }

    private void change(ActorKey actor, Consumer<Semaphore> change) {
        serial.execute(() -> {
            Semaphore semaphore = semaphores.computeIfAbsent(actor, absent -> new Semaphore());
            change.accept(semaphore);
            for (var all = semaphore.waiting.entrySet().iterator(); all.hasNext(); all.remove()) {
                Map.Entry<FluxSink<InvokeResponse>, Integer> next = all.next();
                if (semaphore.holders.size() >= next.getValue() || !actors.isHere(actor)) {
                    return;
                }
                semaphore.holders.add(next.getKey());
                next.getKey().next(Protocol.typedResponse(Empty.getDefaultInstance()));
            }
            if (semaphore.holders.isEmpty()) {
                semaphores.remove(actor);
            }
        });
    }

    @Override
    public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
        return Mono.error(new ActorMethodNotFoundException(actor, request.method()));
    }

    @Override
    public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
        return Mono.just(TriggerResult.CANCEL);
    }

    @Override
    public Mono<Void> deactivate(ActorKey actor) {
        return Mono.empty();
    }
}
