package dev.inlay.internal.workflow;

import dev.inlay.internal.workflow.core.QueueChange;
import dev.inlay.internal.workflow.core.QueueRoute;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.RetryPlan;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.protocol.internal.workflow.QueueRequest;
import dev.inlay.protocol.internal.workflow.Ticket;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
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
    Mono<Void> retry(WorkflowGeneration failed, RetryPlan plan, Mono<Void> commit) {
        QueueRoute route = queues.routeOf(failed);
        if (route == null) {
            return commit;
        }
        WorkflowGeneration run =
                Objects.requireNonNull(new StoredInstance(failed.instanceId(), plan.commit(time.now())).run());
        // A run without a ticket starts over, or has never been in a queue.
        if (run.start().getInlayNotes().getTicket().isEmpty()) {
            return commit;
        }
        Ticket ticket = QueueRoute.ticketOf(run);
        Flux<QueueRoute.Gate> gates = Flux.fromIterable(route.gates());
        long sender = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        Mono<Void> cancellation = queues.cancelReservations(route, ticket, sender);
        Mono<Void> refusal = cancellation.then(Mono.error(() -> Refusal.RETRY.exception(
                "its queue '" + route.queue() + "' has no free slot (cure: retry it later): ", null)));
        return gates.concatMap(gate -> awaitPermit(gate, ticket, sender))
                .then()
                .timeout(Workflows.MAX_WAIT, refusal, time.scheduler())
                .then(Queues.cancelIfRefused(commit, cancellation))
                .thenMany(gates.flatMap(gate -> takePermit(gate, ticket)))
                .then();
    }

    /** As a reservation, because a check would take a permit from a workflow that is still failed. */
    private Mono<Ticket> awaitPermit(QueueRoute.Gate gate, Ticket ticket, long sender) {
        QueueRequest place = gate.request(ticket, QueueChange.RETRY_PRIORITY, sender);
        return queues.reserve(gate.id(), List.of(place))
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
