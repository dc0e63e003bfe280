package dev.inlay.internal.cluster.move;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.deadletter.Pages;
import dev.inlay.internal.state.IndexUnusableException;
import dev.inlay.internal.state.IndexedStore;
import dev.inlay.internal.state.WorkflowFilter;
import dev.inlay.internal.state.WorkflowIndex;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.state.StateStore;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Copies the index of workflows. Does nothing if a store has no usable one. */
record IndexCopy(StateStore source, StateStore target) {

    private static final Logger LOG = LoggerFactory.getLogger(DataMove.class);

    Mono<Void> copy(CopyContext context) {
        // The file of an application without workflows has no index, and cannot get one while it is read.
        return StateKeys.beginningWith(source, context.keys().workflow(""))
                .next()
                .flatMap(workflow -> open(source, context))
                .flatMapMany(from -> open(target, context).flatMapMany(to -> replace(from, to, false, context)))
                .doOnNext(count -> context.counts().add(MoveCounts.Kind.WORKFLOWS, count))
                .then();
    }

    /** Deletes the copies of earlier attempts. */
    Mono<Void> undo(CopyContext context) {
        return open(target, context)
                .flatMapMany(index -> replace(index, index, true, context))
                .then();
    }

    private static Mono<WorkflowIndex> open(StateStore store, CopyContext context) {
        AppIdentity app = context.keys().app();
        return Mono.just(store)
                .ofType(IndexedStore.class)
                .flatMap(indexed -> indexed.workflowIndex(app.namespaceOrDefault() + "/" + app.appId()))
                .doOnError(
                        IndexUnusableException.class,
                        unusable -> LOG.warn(
                                "The move leaves out the index of workflows: {} (cure: if a search then misses workflows, call POST /v1.0-alpha1/workflows/reindex)",
                                ErrorMessages.of(unusable)))
                .onErrorComplete(IndexUnusableException.class);
    }

    /** Emits the number of rows of each batch. */
    private static Flux<Integer> replace(
            WorkflowIndex from, WorkflowIndex to, boolean byTombstones, CopyContext context) {
        return Pages.read(
                        Integer.MAX_VALUE,
                        (@Nullable WorkflowRow last) -> from.find(
                                last == null ? WorkflowFilter.ALL : WorkflowFilter.ALL.olderThan(last.position()),
                                WorkflowIndex.MAX_BATCH))
                .buffer(WorkflowIndex.MAX_BATCH)
                .concatMap(
                        rows -> context.existing()
                                .without(rows, row -> List.of(context.keys().workflow(row.instanceId())), row -> {}),
                        0)
                .filter(rows -> !rows.isEmpty())
                .concatMap(rows -> write(to, rows, byTombstones, context).thenReturn(rows.size()), 0);
    }

    /** In place of a tombstone or an earlier copy: the cluster had none of these workflows. */
    private static Mono<?> write(
            WorkflowIndex index, List<WorkflowRow> rows, boolean asTombstones, CopyContext context) {
        return index.revisions(rows.stream().map(WorkflowRow::instanceId).toList())
                .map(revisions -> rows.stream()
                        .map(row -> new WorkflowIndex.Change(
                                row.instanceId(),
                                asTombstones ? null : row,
                                revisions.getOrDefault(row.instanceId(), WorkflowIndex.ABSENT),
                                ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE)))
                        .toList())
                .delayUntil(changes -> context.lock().confirm())
                .flatMap(changes -> index.write(changes, context.time().now()));
    }
}
