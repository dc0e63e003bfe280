package dev.inlay.internal.workflow;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodNotFoundException;
import dev.inlay.internal.actor.ActorHost;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.actor.RuntimeActors;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.protocol.internal.workflow.QueueRequest;
import dev.inlay.protocol.internal.workflow.ReservationRequest;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Mono;

/** Passes the calls and reminders of the actor type of queues to their {@link QueueActor}. Thread-safe. */
final class QueueHost implements ActorHost {

    private final RuntimeActors actors;
    private final QueueActor.Parts parts;
    private final Map<String, QueueActor> active = new ConcurrentHashMap<>();

    QueueHost(RuntimeActors actors, Reminders reminders, Queues queues, Workflows workflows, TimeSource time) {
        this.actors = actors;
        this.parts = new QueueActor.Parts(reminders, queues, workflows, time);
    }

    /** A queue orders its calls itself, so that those that wait can share a commit. */
    @Override
    public boolean isReadOnly(String actorType, String method) {
        return true;
    }

    private QueueActor activate(ActorKey actor) {
        return active.computeIfAbsent(actor.id(), id -> new QueueActor(actor, actors.stateOf(actor), parts));
    }

    @Override
    public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
        return Mono.defer(() -> {
            QueueActor queue = activate(actor);
            return switch (request.method()) {
                case Queues.ENTER ->
                    queue.enter(parse(request)).map(holds -> Protocol.response(new byte[holds ? 1 : 0]));
                case Queues.LEAVE -> Protocol.acknowledge(queue.leave(parse(request)));
                case Queues.ADVANCE -> Protocol.acknowledge(queue.advance());
                case Queues.READ -> queue.load().map(state -> Protocol.response(state.toByteArray()));
                case Queues.RESERVE ->
                    queue.reserve(Protocol.parse(ReservationRequest.parser(), request)
                                    .getPlacesList())
                            .map(QueueHost::response);
                case Queues.CANCEL_RESERVATION -> Protocol.acknowledge(queue.cancelReservation(parse(request)));
                default -> Mono.error(new ActorMethodNotFoundException(actor, request.method()));
            };
        });
    }

    private static QueueRequest parse(InvokeRequest request) {
        return Protocol.parse(QueueRequest.parser(), request);
    }

    private static InvokeResponse response(List<Boolean> permits) {
        byte[] body = new byte[permits.size()];
        for (int i = 0; i < body.length; i++) {
            body[i] = (byte) (permits.get(i) ? 1 : 0);
        }
        return Protocol.response(body);
    }

    @Override
    public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
        return Mono.defer(() -> activate(actor).check(trigger.name())).thenReturn(TriggerResult.CONTINUE);
    }

    @Override
    public Mono<Void> deactivate(ActorKey actor) {
        return Mono.fromRunnable(() -> {
            QueueActor queue = active.remove(actor.id());
            if (queue != null) {
                queue.deactivate();
            }
        });
    }
}
