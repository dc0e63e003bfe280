package dev.inlay.internal.workflow;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.actor.ActorHost;
import dev.inlay.internal.actor.ActorRegistry;
import dev.inlay.internal.actor.ActorType;
import dev.inlay.internal.actor.RuntimeActors;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/**
 * Decides when this instance hosts the actors of workflows: while it has a worker, and for a call that runs no code while no instance has
 * one. Thread-safe.
 */
final class Hosting {

    /** Longer than the usual delay of a recovery reminder, so a workflow stays active while it has pending work. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    /** So a series of calls does not move actors for each call, and a termination reaches the children. */
    private static final Duration LINGER = Duration.ofSeconds(5);

    private static final Duration HOST_CHECK_INTERVAL = Duration.ofSeconds(1);

    private final ActorRegistry registry;

    private final RuntimeActors actors;
    private final TimeSource time;

    // Guarded by this.
    private ActorHosts hosts;
    private @Nullable Disposable registration;
    private int callsWithoutWorker;
    private boolean isClosed;

    private volatile boolean hasWorker;

    Hosting(ActorRegistry registry, ActorHosts hosts, RuntimeActors actors, TimeSource time) {
        this.registry = registry;
        this.hosts = hosts;
        this.actors = actors;
        this.time = time;
    }

    /** Hosts another type together with the others. */
    synchronized void add(String type, ActorHost host) {
        Map<String, ActorHost> all = new HashMap<>(hosts.byType());
        all.put(type, host);
        hosts = new ActorHosts(Map.copyOf(all), hosts.access());
        if (registration != null) {
            registration = null;
            // Replaces the registration, so that its types are hosted without a gap.
            update();
        }
    }

    synchronized void hasWorker(boolean has) {
        hasWorker = has;
        update();
    }

    /** Makes a call of a workflow that needs no worker. If no instance hosts workflows, this one does so meanwhile. */
    <T> Mono<T> evenWithoutWorker(ActorKey workflow, Mono<T> call) {
        // The last worker can leave during the call, or just before it, while placement still has its instance.
        // This polls, because a worker that leaves before placement knows it may cause no change of placement.
        Mono<Boolean> lastHostLeaves = Mono.delay(HOST_CHECK_INTERVAL, time.scheduler())
                .flatMap(tick -> actors.hasHost(workflow).onErrorComplete())
                .repeat()
                .filter(hasHost -> !hasHost)
                .next();
        Mono<T> withFallback = Mono.firstWithSignal(call, lastHostLeaves.then(hosted(Mono.<T>never())));
        return Mono.defer(() -> hasWorker
                ? withFallback
                : actors.hasHost(workflow)
                        // Without placement, the call fails with the reason.
                        .timeout(LINGER, Mono.just(true), time.scheduler())
                        .flatMap(hasHost -> hasHost && !isHostingForCalls() ? withFallback : hosted(call)));
    }

    private <T> Mono<T> hosted(Mono<T> call) {
        return Mono.using(
                () -> countCalls(1),
                calls -> call,
                calls -> time.detachedScheduler()
                        .schedule(() -> countCalls(-1), LINGER.toNanos(), TimeUnit.NANOSECONDS));
    }

    private synchronized boolean isHostingForCalls() {
        return callsWithoutWorker > 0;
    }

    private synchronized int countCalls(int change) {
        callsWithoutWorker += change;
        update();
        return callsWithoutWorker;
    }

    private void update() {
        boolean isWanted = !isClosed && (hasWorker || callsWithoutWorker > 0);
        Disposable registered = registration;
        if (isWanted && registered == null) {
            registration = registry.register(
                    hosts.byType().keySet().stream()
                            .map(type -> new ActorType(type, IDLE_TIMEOUT, ActorType.DEFAULT_DRAIN_TIMEOUT, 0))
                            .toList(),
                    hosts);
        } else if (!isWanted && registered != null) {
            registration = null;
            registered.dispose();
        }
    }

    synchronized void close() {
        isClosed = true;
        update();
    }
}
