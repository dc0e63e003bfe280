package dev.inlay.internal.workflow;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.actor.RuntimeActors;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.message.InvokeResponse;
import dev.inlay.protocol.internal.workflow.ActivityReport;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Keeps an activity from running twice when the actor that would repeat it moves. The instance that runs the activity holds a lease in the
 * actor's new host, and a repetition waits until nobody holds one. Thread-safe.
 *
 * <p>That actor is the workflow, or the activity's own if it has a reminder. The lease of the former is held by periodic
 * reports, and that of the latter by an open stream.
 */
final class ActivityLeases {

    static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);

    /** Two reports in a row may be lost or late. */
    private static final Duration TERM_OF_REPORT = REPORT_INTERVAL.multipliedBy(3);

    private final RuntimeActors actors;
    private final TimeSource time;

    /** By an {@link ActorKey} or a {@link Task}. */
    private final Map<Object, Lease> leases = new ConcurrentHashMap<>();

    // Guarded by this.
    private @Nullable Integer epoch;
    private long movedNanos;

    private record Task(String instanceId, String executionId, int id) {}

    private record Lease(int holders, Sinks.Empty<Void> released) {}

    ActivityLeases(RuntimeActors actors, TimeSource time) {
        this.actors = actors;
        this.time = time;
    }

    /** The actor has left this instance, where its activity runs until the given end. */
    void holdInNewHost(ActorKey actor, Mono<Void> end) {
        actors.follow(actor, () -> Protocol.request(PermitHost.HOLD))
                .takeUntilOther(end.onErrorComplete())
                .subscribe();
    }

    /** Grants a lease until the subscription is cancelled. */
    Flux<InvokeResponse> grant(ActorKey actor) {
        return hold(List.of(actor));
    }

    void grant(String instanceId, ActivityReport report) {
        List<Task> tasks = report.getTaskIdsList().stream()
                .map(id -> new Task(instanceId, report.getExecutionId(), id))
                .toList();
        hold(tasks).take(TERM_OF_REPORT, time.detachedScheduler()).subscribe();
    }

    private Flux<InvokeResponse> hold(List<?> keys) {
        return Flux.create(holder -> {
            keys.forEach(key -> addHolders(key, 1));
            holder.onDispose(() -> keys.forEach(key -> addHolders(key, -1)));
        });
    }

    private void addHolders(Object key, int change) {
        Lease lease = leases.merge(
                key,
                new Lease(change, Sinks.empty()),
                (known, added) -> new Lease(known.holders() + change, known.released()));
        if (lease != null && lease.holders() == 0 && leases.remove(key, lease)) {
            lease.released().tryEmitEmpty();
        }
    }

    /** Completes when no other instance runs an activity without a reminder. */
    Mono<Void> awaitRelease(ActivityInvocation activity, long activatedNanos) {
        Task task = new Task(
                activity.instanceId(), activity.executionId(), activity.task().getEventId());
        return await(task, activatedNanos, TERM_OF_REPORT);
    }

    /** The same for one with a reminder. Fails after the timeout or another move, so that the reminder is retried. */
    Mono<Void> awaitRelease(ActorKey actor, long lastMoveNanos, Duration timeout) {
        Mono<Void> retry = Mono.error(Refusal.RETRY::exception);
        return await(actor, lastMoveNanos, PermitHost.HEAD_START_OF_HOLDERS)
                .then(Mono.defer(() -> actors.isHere(actor) ? Mono.<Void>empty() : retry))
                .timeout(timeout, retry, time.scheduler());
    }

    /** @param grace how long a holder may need to reach the actor's new host */
    private Mono<Void> await(Object key, long sinceNanos, Duration grace) {
        return Mono.defer(() -> {
            Duration left = grace.minus(time.since(sinceNanos));
            Mono<Void> released = Mono.fromSupplier(() -> leases.get(key))
                    .flatMap(lease -> lease.released().asMono());
            return left.isNegative() || !actors.areShared()
                    ? released
                    : released.delaySubscription(left, time.scheduler());
        });
    }

    /** When this has noticed that actors may have moved. To be called for each reminder, or an old move would count as a new one. */
    synchronized long lastMoveNanos() {
        Integer current = actors.placementEpoch();
        if (!current.equals(epoch)) {
            epoch = current;
            movedNanos = time.nanoTime();
        }
        return movedNanos;
    }
}
