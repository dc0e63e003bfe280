package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.viewer.ApplicationViewer;
import dev.inlay.dashboard.internal.viewer.Viewer;
import reactor.core.publisher.Mono;

/** As numbers, those findings of {@link WorkChecks} for which the starter has no meter. Thread-safe. */
public final class WorkLevels {

    private static final Viewer VIEWER = new ApplicationViewer("the metrics", false, true);

    private final WorkReads reads;

    /** @param fleet of the one application; the caller refreshes it */
    public WorkLevels(Fleet fleet, RuntimeApi api, String app) {
        this.reads = new WorkReads(new ApplicationApi(fleet, api, new ObjectMapper()), VIEWER, app);
    }

    /** The events that wait in the subscription with the largest backlog. Empty if no broker tells. */
    public Mono<Long> waitingEvents() {
        return mostOfSubscriptions("waiting");
    }

    /** The dead letters of the subscription that has the most. Empty if no broker tells. */
    public Mono<Long> deadLetters() {
        return mostOfSubscriptions("deadLetters");
    }

    private Mono<Long> mostOfSubscriptions(String field) {
        return reads.subscriptions()
                .filter(subscription -> subscription.has(field))
                .map(subscription -> subscription.path(field).asLong())
                .reduce(Math::max);
    }

    /** The workflows that wait in the queue with the largest backlog. Empty without queues. */
    public Mono<Long> waitingWorkflows() {
        return reads.queues().mapNotNull(QueuePage.Queue::waiting).reduce(Math::max);
    }

    /** The problems that this instance has with its cluster. */
    public Mono<Long> clusterWarnings() {
        return reads.status().map(status -> (long) reads.warningsOf(status).size());
    }
}
