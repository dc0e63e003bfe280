package dev.inlay.internal.workflow;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodNotFoundException;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Dapr's actor type for activities. Each has a reminder, which ends when the workflow has its result. Thread-safe. */
final class ActivityHost implements ActorHosts.Streaming {

    /** The reminder is retried after that, while the delivery goes on. The workflow may be waiting for a call of this actor. */
    private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(3);

    /** A reminder that fires so soon is not a retry. */
    private static final Duration FIRST_DELIVERY = Duration.ofMillis(500);

    /**
     * Half of the reminders that an instance runs at a time; timers and recovery reminders need the others. The reminder of a further activity fails
     * while the activity goes on, and so looks at it again every second.
     */
    private static final int MAX_WAITING = 125;

    /** Most activities are short, so such a reminder waits this long the first time. */
    private static final Duration SHORT_WAIT = Duration.ofMillis(500);

    private final AtomicInteger waiting = new AtomicInteger();
    private final ActivityLeases leases;
    private final Messenger messenger;
    private final Reminders reminders;
    private final LocalActivities activities;
    private final ActivityForwarding forwarding;
    private final Workers workers;
    private final TimeSource time;

    /** Until the deactivation, so that a reminder that is retried or created again does not run its activity again. */
    private final Map<String, LocalActivities.Execution> executions = new ConcurrentHashMap<>();

    ActivityHost(
            Messenger messenger,
            Reminders reminders,
            LocalActivities activities,
            ActivityForwarding forwarding,
            ActivityLeases leases,
            Workers workers,
            TimeSource time) {
        this.workers = workers;
        this.leases = leases;
        this.messenger = messenger;
        this.reminders = reminders;
        this.activities = activities;
        this.forwarding = forwarding;
        this.time = time;
    }

    @Override
    public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
        return request.method().equals(Protocol.EXECUTE)
                ? Protocol.acknowledge(request.body()
                        .toBytes(Integer.MAX_VALUE)
                        .flatMap(body -> reminders.createActivity(actor, Reminders.taskOf(body))))
                : Mono.error(new ActorMethodNotFoundException(actor, request.method()));
    }

    @Override
    public Flux<InvokeResponse> stream(ActorKey actor, InvokeRequest request) {
        return switch (request.method()) {
            case PermitHost.HOLD -> leases.grant(actor);
            case Protocol.RUN_ATTEMPT -> forwarding.serve(request).flux();
            default -> Flux.error(new ActorMethodNotFoundException(actor, request.method()));
        };
    }

    @Override
    public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
        return Mono.defer(() -> {
                    ActivityInvocation activity = ActorTypes.activityOf(
                            actor.id(), Reminders.taskOf(trigger.data().value()));
                    LocalActivities.Execution known = executions.get(actor.id());
                    // The time in the event tells a repetition from another workflow that has the same id.
                    if (known != null && known.activity().equals(activity)) {
                        return await(actor, known);
                    }
                    return hasResult(actor, activity)
                            .filter(isDone -> !isDone)
                            .flatMap(open -> await(actor, activities.run(activity)));
                })
                .thenReturn(TriggerResult.CONTINUE);
    }

    /** The instance that had the reminder before may still be running the activity, or have died after the delivery of its result. */
    private Mono<Boolean> hasResult(ActorKey actor, ActivityInvocation activity) {
        long movedNanos = leases.lastMoveNanos();
        Instant scheduled = Events.instant(activity.task().getTimestamp());
        return scheduled.plus(FIRST_DELIVERY).isAfter(time.now())
                ? Mono.just(false)
                : leases.awaitRelease(actor, movedNanos, DELIVERY_TIMEOUT)
                        .then(Mono.defer(() -> messenger.hasResult(activity)))
                        .delayUntil(isDone -> isDone
                                ? Mono.empty()
                                : activities.reporting(activity, workers.beforeRepeating(activity)));
    }

    private Mono<Void> await(ActorKey actor, LocalActivities.Execution execution) {
        boolean isNew = executions.put(actor.id(), execution) == null;
        Mono<Void> ran = execution.ran().doOnError(error -> executions.remove(actor.id(), execution));
        return Mono.using(
                        waiting::incrementAndGet,
                        place -> place <= MAX_WAITING
                                ? ran
                                : ran.timeout(
                                        isNew ? SHORT_WAIT : Duration.ofMillis(1),
                                        Mono.error(Refusal.RETRY::exception),
                                        time.scheduler()),
                        place -> waiting.decrementAndGet())
                .then(execution
                        .delivered()
                        .timeout(DELIVERY_TIMEOUT, Mono.error(Refusal.RETRY::exception), time.scheduler()));
    }

    @Override
    public Mono<Void> deactivate(ActorKey actor) {
        return Mono.fromRunnable(() -> {
            LocalActivities.Execution execution = executions.remove(actor.id());
            if (execution != null && execution.equals(activities.find(execution.activity()))) {
                leases.holdInNewHost(actor, execution.delivered());
            }
        });
    }
}
