package dev.inlay.workflow.internal;

import dev.inlay.actor.internal.RuntimeActors;
import dev.inlay.internal.delivery.Backoff;
import dev.inlay.state.internal.WorkflowRow;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.internal.search.WorkflowQuery;
import dev.inlay.workflow.internal.search.WorkflowSearch;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/**
 * Wakes the stalled workflows that have come to this instance, because its code may be the cure. Their own retries are minutes apart. It
 * searches the index when a worker has connected, and after each change of placement. Thread-safe.
 */
final class StalledWorkflowSweep {

    /** daprd and earlier releases also run the inbox for this name. */
    private static final String REMINDER = "new-event-deployment";

    /** Changes of placement come in bursts. */
    private static final Duration DEBOUNCE = Duration.ofSeconds(1);

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1), 2);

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
                .flatMap(id -> reminders.create(id, REMINDER, time.now()), CONCURRENCY)
                .retryWhen(BackoffRetry.of(BACKOFF, error -> true, time))
                .then();
    }

    private Mono<WorkflowSearch.Page<WorkflowRow>> page(@Nullable String token) {
        return search.findInIndex(
                new WorkflowQuery(null, List.of("STALLED"), List.of(), null, null, WorkflowQuery.MAX_LIMIT, token));
    }

    void close() {
        sweeps.dispose();
    }
}
