package dev.inlay.internal.workflow;

import com.google.protobuf.Message;
import dev.inlay.actor.ActorKey;
import dev.inlay.internal.concurrent.LazyRetry;
import dev.inlay.internal.workflow.core.QueueRoute;
import dev.inlay.internal.workflow.core.QueueWaiters;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.workflow.QueueRequest;
import dev.inlay.protocol.internal.workflow.QueueState;
import dev.inlay.protocol.internal.workflow.ReservationRequest;
import dev.inlay.protocol.internal.workflow.Ticket;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Calls the actors of queues, each of which is a semaphore whose waiters are stored. Calls can be repeated without harm. Thread-safe. */
public final class Queues {

    /** The name of the event by which a queue admits a workflow that has waited. Its input is {@link #admission}. */
    public static final String ADMITTED = "inlay.admitted";

    static final String ENTER = "EnterQueue";
    static final String LEAVE = "LeaveQueue";

    /** Admits those whose time has come. */
    static final String ADVANCE = "AdvanceQueue";

    static final String READ = "ReadQueue";

    static final String RESERVE = "ReservePlaces";
    static final String CANCEL_RESERVATION = "CancelReservation";

    private static final int MAX_STATE = 4 << 20;

    private final Function<WorkflowGeneration, @Nullable QueueRoute> routes;
    private final ActorTypes types;
    private final Messenger messenger;
    private final TimeSource time;

    Queues(
            Function<WorkflowGeneration, @Nullable QueueRoute> routes,
            ActorTypes types,
            Messenger messenger,
            TimeSource time) {
        this.routes = routes;
        this.types = types;
        this.messenger = messenger;
        this.time = time;
    }

    /** A JSON text. */
    public static String admission(String queueId, String ticketId) {
        return '"' + queueId + "/" + ticketId + '"';
    }

    /** Returns whether the workflow is admitted at once. */
    public Mono<Boolean> enter(String queueId, QueueRequest request) {
        return call(queueId, ENTER, request)
                .flatMap(response -> response.body().toBytes(1))
                .map(reply -> reply.length > 0)
                .defaultIfEmpty(false);
    }

    /** Returns the permit. */
    public Mono<Void> leave(String queueId, QueueRequest request) {
        return call(queueId, LEAVE, request).then();
    }

    Mono<Void> advance(String queueId) {
        return call(queueId, ADVANCE, QueueRequest.getDefaultInstance()).then();
    }

    /** Null unless this instance has the class of the workflow, and that has a queue. */
    @Nullable QueueRoute routeOf(WorkflowGeneration run) {
        return routes.apply(run);
    }

    /** Reserves places in their order, with one attempt. Returns the tickets that have a permit. */
    Flux<Ticket> reserve(String queueId, List<QueueRequest> places) {
        return attempt(
                        queueId,
                        RESERVE,
                        ReservationRequest.newBuilder().addAllPlaces(places).build())
                .flatMap(response -> response.body().toBytes(places.size()))
                .flatMapMany(permits -> Flux.range(0, permits.length).filter(i -> permits[i] == 1))
                .map(i -> places.get(i).getTicket());
    }

    /** Never fails, because the checks of the queue also remove a reservation. */
    Mono<Void> cancelReservations(QueueRoute route, Ticket ticket, long sender) {
        return Flux.fromIterable(route.gates())
                .flatMap(gate -> attempt(gate.id(), CANCEL_RESERVATION, gate.request(ticket, 0, sender))
                        .onErrorComplete())
                .then();
    }

    /** A delivery whose outcome is unknown keeps its reservation, because it may have been stored, or may be sent again. */
    static Mono<Void> cancelIfRefused(Mono<Void> delivery, Mono<Void> cancellation) {
        return delivery.onErrorResume(
                error -> !Messenger.isTransient(error), refusal -> cancellation.then(Mono.error(refusal)));
    }

    /** Returns all permits of a run, with one attempt. */
    Mono<Void> leaveAll(WorkflowGeneration run) {
        return Mono.justOrEmpty(routeOf(run))
                .flatMapIterable(QueueRoute::gates)
                .flatMap(gate -> attempt(gate.id(), LEAVE, gate.request(QueueRoute.ticketOf(run), 0)))
                .then();
    }

    private Mono<InvokeResponse> call(String queueId, String method, QueueRequest request) {
        return retried(attempt(queueId, method, request));
    }

    /** Repeats a call with a back-off, for as long as a caller waits. */
    <T> Mono<T> retried(Mono<T> call) {
        return Mono.defer(() -> {
            long start = time.nanoTime();
            return LazyRetry.of(
                    call, messenger.untilAnswered(error -> time.since(start).compareTo(Workflows.MAX_WAIT) < 0));
        });
    }

    private Mono<InvokeResponse> attempt(String queueId, String method, Message request) {
        return messenger.call(new ActorKey(types.queues(), queueId), method, MessageHeaders.empty(), request);
    }

    Mono<QueueStatus> status(QueueStatus.Definition queue) {
        QueueRoute.Gate shared = queue.shared();
        if (shared == null) {
            return Mono.just(new QueueStatus(queue, null));
        }
        return attempt(shared.id(), READ, QueueRequest.getDefaultInstance())
                .flatMap(response -> response.body().toBytes(MAX_STATE))
                .defaultIfEmpty(new byte[0])
                .map(reply -> Protocol.parse(QueueState.parser(), reply))
                .map(state -> new QueueStatus(
                        queue,
                        new QueueStatus.Load(
                                state.getHoldersList().stream()
                                        .filter(holder ->
                                                shared.concurrency() > 0 && !QueueWaiters.isPlaceholder(holder))
                                        .map(Ticket::getInstanceId)
                                        .toList(),
                                state.getTail() - state.getHead())));
    }
}
