package dev.inlay.internal.workflow;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.actor.RuntimeActors;
import dev.inlay.internal.workflow.core.WorkflowTask;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.ForwardedAttempt;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Lets another instance run an attempt that this one cannot. This instance stays responsible for the activity, as for a worker of its own: if the
 * stream breaks, the other instance stops the attempt, and this one repeats it. Thread-safe.
 */
final class ActivityForwarding implements Worker {

    /** Placement addresses actors and not instances, so a search calls actors that have no other purpose. Each search has other ids. */
    private static final int ACTORS_PER_SEARCH = 16;

    /** After a search in vain. Otherwise thousands of waiting activities would each call all instances. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final Worker worker;
    private final Workers workers;
    private final RuntimeActors actors;
    private final ActorTypes types;
    private final TimeSource time;
    private final AtomicLong lastActor = new AtomicLong();
    private volatile boolean isDraining;

    /** Hash codes of the names of activities, which take less memory than names of any length. */
    private final Set<Integer> paused = ConcurrentHashMap.newKeySet();

    ActivityForwarding(Worker worker, Workers workers, RuntimeActors actors, ActorTypes types, TimeSource time) {
        this.worker = worker;
        this.workers = workers;
        this.actors = actors;
        this.types = types;
        this.time = time;
    }

    @Override
    public Mono<WorkflowResponse> run(WorkflowTask workflowTask) {
        return worker.run(workflowTask);
    }

    @Override
    public Mono<ActivityResponse> run(ActivityInvocation activity) {
        return worker.run(activity)
                .onErrorResume(
                        CannotRunException.class, reason -> forward(activity).switchIfEmpty(Mono.error(reason)));
    }

    /** Empty if no instance has answered with a response. */
    private Mono<ActivityResponse> forward(ActivityInvocation activity) {
        Integer name = activity.task().getTaskScheduled().getName().hashCode();
        if (!actors.areShared() || paused.contains(name)) {
            return Mono.empty();
        }
        byte[] body = ForwardedAttempt.newBuilder()
                .setInstanceId(activity.instanceId())
                .setGeneration(activity.generation())
                .setExecutionId(activity.executionId())
                .setTask(activity.task().toByteString())
                .build()
                .toByteArray();
        return Flux.range(0, ACTORS_PER_SEARCH)
                .map(count -> new ActorKey(types.activities(""), "forwarded-" + lastActor.incrementAndGet()))
                .filter(actor -> !actors.isHere(actor))
                .concatMap(actor -> offer(actor, body), 0)
                .next()
                .switchIfEmpty(Mono.fromRunnable(() -> pause(name)));
    }

    private Mono<ActivityResponse> offer(ActorKey actor, byte[] body) {
        return actors.stream(
                        actor,
                        () -> Protocol.request(Protocol.RUN_ATTEMPT, MessageHeaders.empty(), MessageBody.of(body)))
                .next()
                .flatMap(response -> response.body().toBytes(Integer.MAX_VALUE))
                .map(bytes -> Protocol.parse(ActivityResponse.parser(), bytes))
                .onErrorComplete();
    }

    private void pause(Integer name) {
        if (paused.add(name)) {
            time.detachedScheduler().schedule(() -> paused.remove(name), PAUSE.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    /** Runs the attempt of another instance, and never forwards it again. */
    Mono<InvokeResponse> serve(InvokeRequest request) {
        return Mono.defer(() -> {
            ForwardedAttempt attempt = Protocol.parse(ForwardedAttempt.parser(), request);
            HistoryEvent task =
                    Protocol.parse(HistoryEvent.parser(), attempt.getTask().toByteArray());
            if (isDraining || !workers.embedsActivity(task.getTaskScheduled().getName())) {
                return Mono.empty();
            }
            ActivityInvocation activity = new ActivityInvocation(
                    attempt.getInstanceId(), attempt.getGeneration(), attempt.getExecutionId(), task);
            // An attempt that ends its process would otherwise be offered to one instance after the other.
            return workers.beforeRepeating(activity)
                    .then(Mono.defer(() -> worker.run(activity)))
                    .map(Protocol::typedResponse)
                    .onErrorComplete(CannotRunException.class);
        });
    }

    /** Takes no further attempts of other instances. */
    void drain() {
        isDraining = true;
    }
}
