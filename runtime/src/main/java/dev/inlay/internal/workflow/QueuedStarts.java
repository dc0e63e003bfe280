package dev.inlay.internal.workflow;

import com.google.protobuf.Timestamp;
import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.time.Handoff;
import dev.inlay.internal.workflow.core.QueueProgress;
import dev.inlay.internal.workflow.core.QueueRoute;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.WithStart;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.QueueRequest;
import dev.inlay.protocol.internal.workflow.Ticket;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Gives workflows their places in a queue in the order of their starts. Workflows enter their queue by an activity, on any instance and at any
 * time after the start, so the sender of a start reserves the place. Thread-safe.
 */
final class QueuedStarts {

    /** Of the starts whose places are reserved with one call. */
    private static final int BATCH_COUNT = 200;

    private static final int MAX_CALLS = 32;
    private static final Backoff POLL = new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1), 2);

    private final Queues queues;
    private final Workflows workflows;
    private final Mono<Void> closed;
    private final TimeSource time;

    /** By the names of the queues. */
    private final Map<String, Batcher<Start>> batchers = new ConcurrentHashMap<>();

    /** The starts of an outbox that are under way. Its relay repeats a start that takes long, which must keep its first place. */
    private final Map<HistoryEvent, Mono<Void>> sending = new ConcurrentHashMap<>();

    /**
     * @param bytes the size of the event
     * @param isConditional whether the start travels with a signal or an update, and has no effect if a run is open
     */
    private record Start(
            Ticket ticket,
            QueueRoute route,
            Timestamp createdAt,
            long bytes,
            boolean isConditional,
            AtomicBoolean isReserved) {}

    /** @param closed fails when the engine closes */
    QueuedStarts(Queues queues, Workflows workflows, Mono<Void> closed, TimeSource time) {
        this.queues = queues;
        this.workflows = workflows;
        this.closed = closed;
        this.time = time;
    }

    /**
     * Reserves a place during the delivery of an event, if that starts a workflow with a queue. So the workflow is ahead of all that are started
     * after this has completed. A start does not fail because its queue cannot be reached.
     */
    Mono<Void> send(HistoryEvent event, Mono<Void> delivery) {
        Start start = startIn(event);
        if (start == null) {
            return delivery;
        }
        Mono<Void> attempt = reserve(List.of(start))
                .onErrorResume(error -> workflows
                        .read(start.ticket().getInstanceId())
                        .flatMap(stored ->
                                QueueProgress.of(start.ticket(), stored).mayStillEnter()
                                        ? Mono.error(error)
                                        : Mono.empty()));
        Mono<Void> reservation = bestEffort(queues.retried(attempt));
        // A conditional start must look for an open run before it has begun one.
        return cancelIfUnused(start, start.isConditional() ? reservation.then(delivery) : both(reservation, delivery))
                .onErrorResume(
                        error -> Refusal.of(error) == Refusal.EXISTS,
                        exists -> bestEffort(awaitEntry(start.ticket().getInstanceId()))
                                .then(Mono.error(exists)));
    }

    /** A refusal waits for the reservation, which it must cancel. */
    private static Mono<Void> both(Mono<Void> reservation, Mono<Void> delivery) {
        return Mono.zip(reservation.thenReturn(true), delivery.materialize(), (reserved, outcome) -> outcome)
                .dematerialize();
    }

    private Mono<Void> bestEffort(Mono<Void> work) {
        return Mono.firstWithSignal(
                work.timeout(Workflows.MAX_WAIT, time.scheduler()).onErrorComplete(), closed);
    }

    /** The caller may be repeating a start whose sender has crashed between the delivery and the reservation. */
    private Mono<Void> awaitEntry(String instanceId) {
        return Mono.defer(() -> workflows.read(instanceId))
                .filter(stored -> {
                    WorkflowGeneration run = stored.run();
                    return run == null
                            || run.start().hasScheduledStartTimestamp()
                            || !QueueProgress.of(QueueRoute.ticketOf(run), stored)
                                    .mayStillEnter();
                })
                .repeatWhenEmpty(attempts -> attempts.concatMap(count -> time.pause(POLL.after(count.intValue() + 1))))
                .then();
    }

    /**
     * The same for a sender that does not wait for one start before the next, as an outbox. Places are reserved in the order of the subscriptions,
     * and then the deliveries run concurrently. A cancelled start is still delivered, because later ones would wait for its place.
     */
    Mono<Void> sendInOrder(HistoryEvent event, Mono<Void> delivery) {
        Start start = startIn(event);
        if (start == null) {
            return delivery;
        }
        Mono<Void> sent = batchers.computeIfAbsent(start.route().queue(), this::newBatcher)
                .add(start)
                .then(cancelIfUnused(start, delivery))
                .doOnTerminate(() -> sending.remove(event));
        return Handoff.fromCaller(
                Mono.defer(() -> sending.computeIfAbsent(event, first -> sent.cache())), time.detachedScheduler());
    }

    private Batcher<Start> newBatcher(String queue) {
        return Batcher.<Start>builder(
                        "the queue '" + queue + "'",
                        Start::bytes,
                        starts -> bestEffort(queues.retried(reserve(starts))))
                .batchCount(BATCH_COUNT)
                // Virtual time would otherwise stand still for a batch, and so for the back-off within it.
                .resultsOn(Schedulers.immediate())
                .build();
    }

    /** Null unless the event can start a workflow that enters a queue at once. */
    private @Nullable Start startIn(HistoryEvent event) {
        HistoryEvent first = Objects.requireNonNullElse(WithStart.unpack(event).start(), event);
        ExecutionStartedEvent started = first.getExecutionStarted();
        if (!first.hasExecutionStarted() || started.hasScheduledStartTimestamp()) {
            return null;
        }
        WorkflowGeneration run =
                new WorkflowGeneration(started.getWorkflowInstance().getInstanceId(), 0, started);
        QueueRoute route = queues.routeOf(run);
        return route == null
                ? null
                : new Start(
                        QueueRoute.ticketOf(run),
                        route,
                        first.getTimestamp(),
                        event.getSerializedSize(),
                        WithStart.isPacked(event),
                        new AtomicBoolean());
    }

    /** A workflow that has to wait for its key gets no place in the shared semaphore yet. */
    private Mono<Void> reserve(List<Start> starts) {
        return Flux.fromIterable(starts)
                .flatMapSequential(this::unlessOpen, MAX_CALLS)
                .doOnNext(start -> start.isReserved().set(true))
                .collectList()
                .flatMap(needed -> reserveAt(QueueRoute::ofKey, needed))
                .flatMap(passed -> reserveAt(QueueRoute::shared, passed))
                .then();
    }

    /** A workflow that cannot be read must not hold up the others. */
    private Mono<Start> unlessOpen(Start start) {
        return start.isConditional()
                ? Mono.just(start)
                        .filterWhen(
                                same -> statusOf(start).map(Workflows::hasEnded).defaultIfEmpty(true))
                : Mono.just(start);
    }

    private Mono<WorkflowMetadata> statusOf(Start start) {
        return workflows.status(start.ticket().getInstanceId()).onErrorComplete();
    }

    /** Returns the starts that have a permit of their gate, or no such gate, in their order. */
    private Mono<List<Start>> reserveAt(Function<QueueRoute, QueueRoute.@Nullable Gate> gateOf, List<Start> starts) {
        Map<String, List<QueueRequest>> byGate = new LinkedHashMap<>();
        for (Start start : starts) {
            QueueRoute.Gate gate = gateOf.apply(start.route());
            if (gate != null) {
                byGate.computeIfAbsent(gate.id(), id -> new ArrayList<>())
                        .add(gate.request(start.ticket(), start.route().priority()));
            }
        }
        return Flux.fromIterable(byGate.entrySet())
                .flatMap(places -> queues.reserve(places.getKey(), places.getValue()), MAX_CALLS)
                .collect(Collectors.toSet())
                .map(permitted -> starts.stream()
                        .filter(start -> gateOf.apply(start.route()) == null || permitted.contains(start.ticket()))
                        .toList());
    }

    private Mono<Void> cancelIfUnused(Start start, Mono<Void> delivery) {
        Mono<Void> cancellation = Mono.defer(() -> queues.cancelReservations(start.route(), start.ticket(), 0));
        return Queues.cancelIfRefused(delivery, cancellation)
                .then(Mono.defer(() ->
                        start.isConditional() && start.isReserved().get()
                                ? statusOf(start)
                                        .filter(run -> !run.getCreatedAt().equals(start.createdAt()))
                                        .flatMap(other -> cancellation)
                                : Mono.empty()));
    }
}
