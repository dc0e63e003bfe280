package dev.inlay.internal.workflow.search;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.state.WorkflowIndex;
import dev.inlay.internal.state.WorkflowIndex.Change;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Writes the rows of workflows, in batches. An older row never replaces a newer one, whatever the clocks say and however late a write
 * arrives, because each write expects a revision:
 *
 * <ul>
 *   <li>The activation that has created a workflow expects no row, and then the one that it has written last.
 *   <li>Everybody else reads the revision first and the workflow afterwards, which is so at least as new as that row.
 * </ul>
 *
 * <p>Thread-safe.
 */
public final class Indexer {

    private static final Duration MIN_TOMBSTONE_LIFETIME = Duration.ofMinutes(8);
    private static final Duration MAX_TOMBSTONE_LIFETIME = Duration.ofHours(1);

    /** A write that expects no row is not sent any more after this time, as by a process that was paused. */
    private static final Duration MAX_AGE = Duration.ofMinutes(1);

    private static final int MAX_CONFLICTS = 10;

    private final StoredWorkflows stored;
    private final IndexAccess index;
    private final TimeSource time;
    private final Batcher<Write> batcher;

    /** How long a tombstone rejects a late write that expects no row. */
    private final Duration tombstoneLifetime;

    private static final class Write {

        final Change change;
        final Instant knownSince;
        volatile boolean isApplied;

        Write(Change change, Instant knownSince) {
            this.change = change;
            this.knownSince = knownSince;
        }
    }

    /** @param retentions with short ones, tombstones would be most of the index */
    public Indexer(AppIdentity app, StoredWorkflows stored, Collection<Duration> retentions, TimeSource time) {
        Duration longest = retentions.stream().max(Duration::compareTo).orElse(MAX_TOMBSTONE_LIFETIME);
        this.tombstoneLifetime = Collections.min(
                List.of(MAX_TOMBSTONE_LIFETIME, Collections.max(List.of(MIN_TOMBSTONE_LIFETIME, longest))));
        this.stored = stored;
        this.index = new IndexAccess(stored.store(), app.namespaceOrDefault() + "/" + app.appId());
        this.time = time.uncontrolled();
        this.batcher = Batcher.<Write>builder("the index of workflows", write -> write.change.bytes(), this::writeBatch)
                .batchCount(WorkflowIndex.MAX_BATCH)
                .resultsOn(this.time.detachedScheduler())
                .build();
    }

    StoredWorkflows stored() {
        return stored;
    }

    IndexAccess index() {
        return index;
    }

    TimeSource time() {
        return time;
    }

    /**
     * Returns the new revision; empty if another one than the expected one is stored.
     *
     * @param row null for a tombstone
     * @param knownSince a time before the workflow was read or written
     */
    Mono<Long> replace(String instanceId, @Nullable WorkflowRow row, long expected, Instant knownSince) {
        return Mono.defer(() -> {
            long revision = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
            Write write = new Write(new Change(instanceId, row, expected, revision), knownSince);
            return batcher.add(write).then(Mono.fromSupplier(() -> write.isApplied ? revision : null));
        });
    }

    /** Makes a row agree with the state store. Returns whether the workflow exists; empty if there is no index. */
    Mono<Boolean> refresh(String instanceId) {
        return index.use(open -> Mono.defer(() -> attempt(open, instanceId))
                .repeatWhenEmpty(conflicts -> conflicts.take(MAX_CONFLICTS))
                .switchIfEmpty(Mono.error(Refusal.RETRY::exception)));
    }

    private Mono<Boolean> attempt(WorkflowIndex open, String instanceId) {
        Instant start = time.now();
        return open.revisions(List.of(instanceId))
                .map(revisions -> revisions.getOrDefault(instanceId, WorkflowIndex.ABSENT))
                .flatMap(expected -> stored.row(instanceId)
                        .singleOptional()
                        .flatMap(row -> replace(instanceId, row.orElse(null), expected, start)
                                .map(revision -> row.isPresent())));
    }

    private Mono<Void> writeBatch(List<Write> batch) {
        return index.use(open -> send(open, batch))
                .doOnNext(
                        applied -> batch.forEach(write -> write.isApplied = applied.contains(write.change.revision())))
                .then();
    }

    private Mono<Set<Long>> send(WorkflowIndex open, List<Write> batch) {
        Instant now = time.now();
        List<Change> changes = batch.stream()
                .filter(write -> write.change.expected() != WorkflowIndex.ABSENT
                        || write.knownSince.plus(MAX_AGE).isAfter(now))
                .map(write -> write.change)
                .toList();
        if (changes.isEmpty()) {
            return Mono.empty();
        }
        // Tombstones go at least as fast as they come, so they need no timer.
        return changes.stream().anyMatch(change -> change.row() == null)
                ? open.write(changes, now).delayUntil(applied -> open.deleteTombstones(now.minus(tombstoneLifetime)))
                : open.write(changes, now);
    }
}
