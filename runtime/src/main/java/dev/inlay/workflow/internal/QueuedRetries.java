package dev.inlay.workflow.internal;

import dev.inlay.protocol.internal.workflow.QueueRequest;
import dev.inlay.protocol.internal.workflow.Ticket;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.internal.core.Instance;
import dev.inlay.workflow.internal.core.QueueChange;
import dev.inlay.workflow.internal.core.QueueRoute;
import dev.inlay.workflow.internal.core.Refusal;
import dev.inlay.workflow.internal.core.RetryPlan;
import dev.inlay.workflow.internal.core.Run;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Gets the permits for a retry that resumes a workflow. Its history is past the queue, and its activities begin with the commit, so the caller of
 * the retry waits in its place. Thread-safe.
 */
record QueuedRetries(Queues queues, TimeSource time) {

    private static final Duration POLL = Duration.ofMillis(250);

    /**
     * Fails without an effect if the queue has no room in time.
     *
     * @param commit stores the plan
     */
    Mono<Void> retry(String instanceId, RetryPlan plan, Mono<Void> commit) {
        Run run = Objects.requireNonNull(new Instance(instanceId, plan.commit(time.now())).run());
        QueueRoute route = queues.routeOf(run);
        // A run without a ticket starts over, or has never been in a queue.
        if (route == null || run.start().getInlayNotes().getTicket().isEmpty()) {
            return commit;
        }
        Ticket ticket = QueueRoute.ticketOf(run);
        Flux<QueueRoute.Gate> gates = Flux.fromIterable(route.gates());
        Mono<Void> refusal = queues.cancelReservations(route, ticket)
                .then(Mono.error(() -> Refusal.RETRY.exception(
                        "its queue '" + route.queue()
                                + "' has no free slot, or is hosted by an earlier release (cure: retry it later): ",
                        null)));
        return gates.concatMap(gate -> awaitPermit(gate, ticket))
                .then()
                .timeout(Workflows.MAX_WAIT, refusal, time.scheduler())
                .then(commit.onErrorResume(
                        error -> !Messenger.isTransient(error),
                        refused -> queues.cancelReservations(route, ticket).then(Mono.error(refused))))
                .thenMany(gates.flatMap(gate -> takePermit(gate, ticket)))
                .then();
    }

    /** As a reservation, because a check would take a permit from a workflow that is still failed. */
    private Mono<Ticket> awaitPermit(QueueRoute.Gate gate, Ticket ticket) {
        return queues.reserve(gate.id(), List.of(gate.request(ticket, QueueChange.RETRY_PRIORITY)))
                .next()
                .onErrorComplete(Messenger::isTransient)
                .repeatWhenEmpty(attempts -> attempts.concatMap(attempt -> time.pause(POLL)));
    }

    /** If this fails, a check of the queue does the same. */
    private Mono<Void> takePermit(QueueRoute.Gate gate, Ticket ticket) {
        QueueRequest request = gate.request(ticket, QueueChange.RETRY_PRIORITY);
        return queues.enter(gate.id(), request)
                .then(gate.concurrency() == 0 ? queues.leave(gate.id(), request) : Mono.empty())
                .onErrorComplete();
    }
}
