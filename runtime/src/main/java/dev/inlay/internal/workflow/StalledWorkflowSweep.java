package dev.inlay.internal.workflow;

import dev.inlay.internal.actor.RuntimeActors;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.workflow.activation.Request;
import dev.inlay.internal.workflow.search.WorkflowQuery;
import dev.inlay.internal.workflow.search.WorkflowSearch;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/**
 * Wakes the stalled workflows that have come to this instance, because its code may be the cure. Their own retries are minutes apart. It
 * searches the index when a worker has connected, and after each change of placement. Thread-safe.
 */
final class StalledWorkflowSweep {

    private static final Logger LOG = LoggerFactory.getLogger(StalledWorkflowSweep.class);

    /** Changes of placement come in bursts. */
    private static final Duration DEBOUNCE = Duration.ofSeconds(1);

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1), 2);

    /** By then, the own reminder of each stalled workflow has been due. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Leaves connections of the store to the workflows that run. */
    private static final int CONCURRENCY = 4;

    private final WorkflowSearch search;
    private final RuntimeActors actors;
    private final Predicate<String> isDormantHere;
    private final Reminders reminders;
    private final TimeSource time;
    private final Disposable.Swap sweeps = Disposables.swap();

    /** @param isDormantHere whether a workflow belongs to this instance, and is not loaded */
    StalledWorkflowSweep(
            WorkflowSearch search,
            RuntimeActors actors,
            Predicate<String> isDormantHere,
            Reminders reminders,
            TimeSource time) {
        this.search = search;
        this.actors = actors;
        this.isDormantHere = isDormantHere;
        this.reminders = reminders;
        this.time = time;
    }

    void restart() {
        sweeps.update(Mono.delay(DEBOUNCE, time.detachedScheduler())
                .flatMap(elapsed -> actors.nextPlacementChange().and(sweep()))
                .repeat()
                .subscribe());
    }

    private Mono<Void> sweep() {
        return page(null)
                .expand(last -> last.nextToken() == null ? Mono.empty() : page(last.nextToken()))
                .concatMapIterable(WorkflowSearch.Page::items, 1)
                .map(WorkflowRow::instanceId)
                .filter(isDormantHere)
                .flatMap(
                        id -> retried(Mono.defer(() -> reminders.create(id, Request.Wake.DEPLOYMENT, time.now()))),
                        CONCURRENCY)
                .take(TIMEOUT, time.detachedScheduler())
                .then();
    }

    private Mono<WorkflowSearch.Page<WorkflowRow>> page(@Nullable String token) {
        return retried(search.findInIndex(
                new WorkflowQuery(null, List.of("STALLED"), List.of(), null, null, WorkflowQuery.MAX_LIMIT, token)));
    }

    /** Each call on its own, so that one failure does not begin a sweep of thousands again. */
    private <T> Mono<T> retried(Mono<T> call) {
        return call.doOnError(error -> LOG.debug("The stalled workflows cannot be woken: {}", ErrorMessages.of(error)))
                .retryWhen(BackoffRetry.of(BACKOFF, error -> true, time));
    }

    /** Without a worker there is no code that could be the cure. */
    void pause() {
        sweeps.update(null);
    }

    void close() {
        sweeps.dispose();
    }
}
