package dev.inlay.workflow.internal;

import com.google.protobuf.StringValue;
import dev.inlay.actor.internal.Repetitions;
import dev.inlay.actor.internal.RuntimeActors;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.message.RandomIds;
import dev.inlay.protocol.internal.workflow.CreateInstanceRequest;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionResumedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionSuspendedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionTerminatedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RerunWorkflowFromEventRequest;
import dev.inlay.protocol.internal.workflow.TaskRouter;
import dev.inlay.protocol.internal.workflow.WorkflowInstance;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.internal.core.Arrival;
import dev.inlay.workflow.internal.core.Events;
import dev.inlay.workflow.internal.core.Instance;
import dev.inlay.workflow.internal.core.Refusal;
import dev.inlay.workflow.internal.core.Rerun;
import dev.inlay.workflow.internal.core.RetryPlan;
import dev.inlay.workflow.internal.core.WithStart;
import dev.inlay.workflow.internal.core.WorkflowException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Starts, changes and reads the workflows of this application. A change completes when it is stored. A call fails with a {@link Refusal}
 * (see {@link Refusal#of}), or because store, scheduler or workers have been away for {@link #MAX_WAIT}. Thread-safe.
 */
public final class Workflows {

    public static final Duration MAX_WAIT = Duration.ofSeconds(30);

    /** The host of a workflow reports each commit. A poll finds what it has missed, and works without a host. */
    private static final Backoff POLL = new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(16), 2);

    /** Most waits for a workflow in this instance are over before it can move, and so need not watch placement. */
    private static final Duration FOLLOW_DELAY = Duration.ofSeconds(1);

    private static final Duration CLOSE_DELAY = Duration.ofMillis(500);

    private static final int MAX_CHILD_PURGES = 8;

    private final RuntimeActors actors;
    private final ActorTypes types;
    private final Messenger messenger;
    private final QueuedStarts queuedStarts;
    private final QueuedRetries queuedRetries;
    private final WorkflowHost host;
    private final Hosting hosting;
    private final StatusWatchers watchers;
    private final WorkflowObserver observer;
    private final TimeSource time;
    private final AtomicReference<Instant> lastEvent = new AtomicReference<>(Instant.MIN);

    Workflows(
            RuntimeActors actors,
            ActorTypes types,
            Messenger messenger,
            Queues queues,
            WorkflowHost host,
            Hosting hosting,
            StatusWatchers watchers,
            WorkflowObserver observer,
            TimeSource time) {
        this.actors = actors;
        this.types = types;
        this.messenger = messenger;
        this.host = host;
        this.hosting = hosting;
        this.watchers = watchers;
        this.observer = observer;
        this.time = time;
        this.queuedRetries = new QueuedRetries(queues, time);
        this.queuedStarts = new QueuedStarts(queues, this, failureAfterClose(), time);
    }

    public static boolean hasEnded(WorkflowMetadata status) {
        return switch (status.getRuntimeStatus()) {
            case ORCHESTRATION_STATUS_COMPLETED,
                    ORCHESTRATION_STATUS_FAILED,
                    ORCHESTRATION_STATUS_TERMINATED,
                    ORCHESTRATION_STATUS_CANCELED -> true;
            default -> false;
        };
    }

    /** Returns the instance id, which is a random one if the request has none. */
    public Mono<String> start(CreateInstanceRequest request) {
        return start(
                request,
                event -> send(event.getExecutionStarted().getWorkflowInstance().getInstanceId(), event));
    }

    /** @param sender gets the event that begins the workflow, on the thread of the subscriber, and must lead to {@link #send} */
    public Mono<String> start(CreateInstanceRequest request, Function<HistoryEvent, Mono<Void>> sender) {
        return observer.start(request, traced -> create(traced, sender));
    }

    /**
     * The event that {@link #raise} would send.
     *
     * @throws WorkflowException if no workflow can have the id
     */
    public HistoryEvent raised(String instanceId, EventRaisedEvent event) {
        InstanceIds.check(instanceId);
        return newEvent().setEventRaised(event).build();
    }

    /** Sends a start, a raised event, or one {@link WithStart}. The workflow recognizes a repetition. */
    public Mono<Void> send(String instanceId, HistoryEvent event) {
        return queuedStarts.send(event, delivery(instanceId, event));
    }

    /** The same for concurrent starts that must get their places in a queue in the order of their subscriptions. */
    public Mono<Void> sendInOrder(String instanceId, HistoryEvent event) {
        return queuedStarts.sendInOrder(event, delivery(instanceId, event));
    }

    private Mono<Void> delivery(String instanceId, HistoryEvent event) {
        if (WithStart.isPacked(event)) {
            return observer.operation(
                    WorkflowObserver.ADD_EVENT, patiently(messenger.deliverWithStart(instanceId, event)));
        }
        return event.hasExecutionStarted()
                ? patiently(messenger.start("", event))
                : observer.operation(
                        WorkflowObserver.ADD_EVENT, patiently(messenger.deliver("", instanceId, Arrival.of(event))));
    }

    private Mono<String> create(CreateInstanceRequest request, Function<HistoryEvent, Mono<Void>> sender) {
        return Mono.defer(() -> {
            String id =
                    request.getInstanceId().isEmpty() ? RandomIds.uuid() : InstanceIds.check(request.getInstanceId());
            ExecutionStartedEvent.Builder start = ExecutionStartedEvent.newBuilder()
                    .setName(request.getName())
                    .putAllTags(request.getTagsMap())
                    .setInlayNeedsNewId(request.getEnforceUniqueInstanceId())
                    .setWorkflowInstance(WorkflowInstance.newBuilder()
                            .setInstanceId(id)
                            .setExecutionId(StringValue.of(RandomIds.uuid())));
            if (request.hasInput()) {
                start.setInput(request.getInput());
            }
            if (request.hasScheduledStartTimestamp()) {
                start.setScheduledStartTimestamp(request.getScheduledStartTimestamp());
            }
            if (request.hasParentTraceContext()) {
                start.setParentTraceContext(request.getParentTraceContext());
            }
            HistoryEvent event = newEvent()
                    .setRouter(
                            TaskRouter.newBuilder().setSourceAppID(types.self().appId()))
                    .setExecutionStarted(start)
                    .build();
            return sender.apply(event).thenReturn(id);
        });
    }

    public Mono<Void> raise(String instanceId, EventRaisedEvent event) {
        return deliver(instanceId, builder -> builder.setEventRaised(event));
    }

    public Mono<Void> suspend(String instanceId, ExecutionSuspendedEvent event) {
        return deliver(instanceId, builder -> builder.setExecutionSuspended(event));
    }

    public Mono<Void> resume(String instanceId, ExecutionResumedEvent event) {
        return deliver(instanceId, builder -> builder.setExecutionResumed(event));
    }

    /** Needs no worker. */
    public Mono<Void> terminate(String instanceId, ExecutionTerminatedEvent event) {
        return hosting.evenWithoutWorker(types.workflow(instanceId), deliverTermination(instanceId, event));
    }

    private Mono<Void> deliverTermination(String instanceId, ExecutionTerminatedEvent event) {
        return deliver(instanceId, builder -> builder.setExecutionTerminated(event));
    }

    private Mono<Void> deliver(String instanceId, UnaryOperator<HistoryEvent.Builder> content) {
        return Mono.defer(() -> send(instanceId, content.apply(newEvent()).build()));
    }

    /** A workflow recognizes a repetition by its timestamp, so each event has its own. */
    private HistoryEvent.Builder newEvent() {
        return Events.at(lastEvent.updateAndGet(last -> {
            Instant now = time.now().plusNanos(ThreadLocalRandom.current().nextInt(1_000));
            // As between two tests in virtual time.
            boolean wasSetBack = now.plusMillis(500).isBefore(last);
            return now.isAfter(last) || wasSetBack ? now : last.plusNanos(1);
        }));
    }

    /**
     * Deletes a workflow, which needs no worker. Returns the number of workflows that were deleted.
     *
     * @param force terminates a workflow that has not ended, instead of refusing
     */
    public Mono<Integer> purge(String instanceId, boolean withChildren, boolean force) {
        Mono<Void> ended = force
                ? deliverTermination(
                        instanceId,
                        ExecutionTerminatedEvent.newBuilder()
                                .setRecurse(withChildren)
                                .build())
                : Mono.empty();
        Mono<Integer> children = withChildren ? patiently(purgeChildren(instanceId, force)) : Mono.just(0);
        AtomicInteger attempts = new AtomicInteger();
        Mono<Void> own = messenger
                .purge(instanceId, force, false)
                .doOnSubscribe(subscription -> attempts.incrementAndGet())
                // The reply to an earlier attempt may have been lost.
                .onErrorComplete(error -> attempts.get() > 1 && Refusal.of(error) == Refusal.NOT_FOUND);
        Mono<Integer> all = ended.then(children).flatMap(count -> patiently(own).thenReturn(count + 1));
        return observer.operation(WorkflowObserver.PURGE, hosting.evenWithoutWorker(types.workflow(instanceId), all));
    }

    Mono<Integer> purgeChildren(String instanceId, boolean force) {
        return read(instanceId).flatMap(instance -> {
            if (!instance.exists()) {
                return Mono.error(Refusal.NOT_FOUND.exception());
            } else if (!instance.hasEnded() && !force) {
                return Mono.error(
                        (instance.history().stall() == null ? Refusal.NOT_COMPLETED : Refusal.STALLED).exception());
            }
            return Flux.fromIterable(instance.history().events())
                    .filter(HistoryEvent::hasChildWorkflowInstanceCreated)
                    .filter(child -> !instance.history().isRefusedChild(child.getEventId()))
                    .distinct(child -> List.of(
                            child.getRouter().getTargetAppID(),
                            child.getChildWorkflowInstanceCreated().getInstanceId()))
                    .flatMap(
                            child -> messenger
                                    .purgeTree(
                                            child.getRouter().getTargetAppID(),
                                            child.getChildWorkflowInstanceCreated()
                                                    .getInstanceId(),
                                            force)
                                    .onErrorComplete(error -> Refusal.of(error) == Refusal.NOT_FOUND),
                            MAX_CHILD_PURGES)
                    .reduce(0, Integer::sum);
        });
    }

    /** Returns the id of the new workflow, which is a random one if the request has none. */
    public Mono<String> rerun(RerunWorkflowFromEventRequest request) {
        return Mono.defer(() -> {
            String id = request.getNewInstanceID().isEmpty() ? RandomIds.uuid() : request.getNewInstanceID();
            if (id.equals(request.getSourceInstanceID())) {
                return Mono.error(new WorkflowException(
                        Refusal.INVALID,
                        "rerun workflow instance ID must be different from the original instance ID",
                        null));
            }
            return read(request.getSourceInstanceID())
                    .map(source -> Rerun.fork(
                            source, request.toBuilder().setNewInstanceID(id).build()))
                    .flatMap(fork -> patiently(messenger.rerun(id, fork)))
                    .thenReturn(id);
        });
    }

    /** Runs a failed workflow again under its id: see {@link RetryPlan}. */
    public Mono<Void> retry(String instanceId, boolean mayStartOver) {
        return read(instanceId).flatMap(failed -> {
            RetryPlan plan = new RetryPlan(failed);
            return queuedRetries.retry(
                    Objects.requireNonNull(failed.run()),
                    plan,
                    patiently(messenger.retry(plan.failedRun(mayStartOver))));
        });
    }

    /** Empty if there is no such workflow. Activates nothing, and needs no worker. */
    public Mono<WorkflowMetadata> status(String instanceId) {
        return Mono.defer(() -> {
            WorkflowMetadata known = host.status(instanceId);
            return known != null && actors.isHere(types.workflow(instanceId))
                    ? Mono.just(known)
                    : read(instanceId).filter(Instance::exists).map(Instance::metadata);
        });
    }

    /** The events of the current generation; empty if there is no such workflow. */
    public Mono<List<HistoryEvent>> history(String instanceId) {
        return read(instanceId).filter(Instance::exists).map(instance -> instance.history()
                .events());
    }

    /** Everything that is stored of a workflow, which may not exist. */
    public Mono<Instance> read(String instanceId) {
        return InstanceStore.peek(types.workflow(instanceId), actors);
    }

    /** The first status that meets a condition. Waits without a limit, also for a workflow that does not exist yet. */
    public Mono<WorkflowMetadata> await(String instanceId, Predicate<WorkflowMetadata> condition) {
        return statuses(instanceId, polled(status(instanceId)))
                .filter(condition)
                .next();
    }

    /** The same for a workflow that has existed. Empty if it is purged, because its retention may be over before a poll. */
    public Mono<WorkflowMetadata> awaitUnlessPurged(String instanceId, Predicate<WorkflowMetadata> condition) {
        return awaitUnlessPurged(instanceId, condition, Mono.empty());
    }

    private Mono<WorkflowMetadata> awaitUnlessPurged(
            String instanceId, Predicate<WorkflowMetadata> condition, Mono<?> firstPoll) {
        WorkflowMetadata purged = WorkflowMetadata.getDefaultInstance();
        return statuses(instanceId, firstPoll.thenMany(polled(status(instanceId).defaultIfEmpty(purged))))
                .filter(status -> status.equals(purged) || condition.test(status))
                .next()
                .filter(status -> !status.equals(purged));
    }

    /** Waits for the end of a workflow that the caller has just read. A remote host reports the status, so the first poll can wait. */
    public Mono<WorkflowMetadata> awaitEndAfterRead(String instanceId) {
        return awaitUnlessPurged(
                instanceId,
                Workflows::hasEnded,
                Mono.defer(() -> actors.isHere(types.workflow(instanceId))
                        ? Mono.empty()
                        : Mono.delay(FOLLOW_DELAY, time.scheduler())));
    }

    private Flux<WorkflowMetadata> statuses(String instanceId, Flux<WorkflowMetadata> polls) {
        Flux<WorkflowMetadata> followed = Flux.defer(() -> actors.isHere(types.workflow(instanceId))
                ? messenger.statuses(instanceId).delaySubscription(FOLLOW_DELAY, time.scheduler())
                : messenger.statuses(instanceId));
        return Flux.merge(watchers.watch(instanceId), polls, followed, failureAfterClose());
    }

    /** For a workflow in this instance. Fails when the engine closes, because the internal port would wait for the stream. */
    Flux<WorkflowMetadata> localStatuses(String instanceId) {
        return Flux.merge(
                watchers.watch(instanceId),
                polled(status(instanceId)),
                watchers.closed().then(Mono.error(Refusal.RETRY::exception)));
    }

    private Flux<WorkflowMetadata> polled(Mono<WorkflowMetadata> poll) {
        return poll.onErrorComplete(Messenger::isTransient).repeatWhen(Repetitions.after(POLL, time));
    }

    /** The API would wait for a call until the process is ended by force. One that another instance answers promptly still succeeds. */
    private <T> Mono<T> failureAfterClose() {
        return watchers.closed()
                .then(Mono.delay(CLOSE_DELAY, time.scheduler()))
                .then(Mono.error(() -> Refusal.RETRY.exception("the runtime is stopping: ", null)));
    }

    private <T> Mono<T> patiently(Mono<T> call) {
        return Mono.defer(() -> {
            long start = time.nanoTime();
            Mono<T> retried = call.retryWhen(
                    messenger.untilAnswered(() -> time.since(start).compareTo(MAX_WAIT) < 0));
            return Mono.firstWithSignal(retried, failureAfterClose())
                    .onErrorMap(
                            Messenger::hasNoHost,
                            error -> Refusal.RETRY.exception(
                                    "no instance of the application has a workflow worker (cure: start one): ", error));
        });
    }
}
