package dev.inlay.internal.workflow.search;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.state.IndexUnusableException;
import dev.inlay.internal.state.WorkflowFilter;
import dev.inlay.internal.state.WorkflowIndex;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.state.WorkflowRow.Position;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Finds the workflows of this application. Activates nothing, and needs no worker. Thread-safe. */
public final class WorkflowSearch {

    private static final int MAX_IDS = 100_000;

    /** Scans leave most connections of the store to the workflows. */
    private static final int MAX_SCANS = 2;

    /** So do searches in the index, which read many rows if few of them meet all conditions. */
    private static final int MAX_SEARCHES = 2;

    private static final int READS_OF_A_SCAN = 8;
    private static final long BYTES_OF_A_REQUEST = 8 << 10;

    private final Indexer indexer;
    private final StoredWorkflows stored;
    private final IdPages idPages;
    private final Limiter scans;
    private final Limiter searches;

    /** @param nextToken null on the last page */
    public record Page<T>(List<T> items, @Nullable String nextToken) {

        /** @param found has one more than the size if there is another page */
        static <T> Page<T> of(List<T> found, int size, Function<T, String> tokenOf) {
            return found.size() > size
                    ? new Page<>(found.subList(0, size), tokenOf.apply(found.get(size - 1)))
                    : new Page<>(found, null);
        }
    }

    public WorkflowSearch(Indexer indexer) {
        this.indexer = indexer;
        this.stored = indexer.stored();
        this.idPages = new IdPages(indexer.index(), stored, READS_OF_A_SCAN);
        Scheduler detached = indexer.time().detachedScheduler();
        this.scans = new Limiter("the scans of workflows", MAX_SCANS, QueueLimit.STANDARD, detached);
        this.searches = new Limiter("the searches for workflows", MAX_SEARCHES, QueueLimit.STANDARD, detached);
    }

    /** Newest first. An index lags behind the workflows by about a second; a store without one is scanned for each page. */
    public Mono<Page<WorkflowRow>> find(WorkflowQuery query) {
        return findInIndex(query)
                .switchIfEmpty(Mono.defer(() -> pageOf(query, scan(query.filter(), query.pageSize() + 1))));
    }

    /** Empty if the store has no index that can be used. */
    public Mono<Page<WorkflowRow>> findInIndex(WorkflowQuery query) {
        return pageOf(
                query,
                Mono.fromSupplier(query::filter)
                        .flatMap(filter -> indexer.index()
                                .use(index ->
                                        searches.run(BYTES_OF_A_REQUEST, index.find(filter, query.pageSize() + 1)))
                                .onErrorComplete(IndexUnusableException.class)));
    }

    private static Mono<Page<WorkflowRow>> pageOf(WorkflowQuery query, Mono<List<WorkflowRow>> found) {
        return found.map(rows -> Page.of(rows, query.pageSize(), last -> PageTokens.of(last.position())));
    }

    private Mono<List<WorkflowRow>> scan(WorkflowFilter filter, int limit) {
        Flux<WorkflowRow> rows = stored.ids().flatMap(stored::row, READS_OF_A_SCAN);
        Comparator<WorkflowRow> order = Comparator.comparing(WorkflowRow::position, Position.NEWEST_FIRST);
        return scans.run(BYTES_OF_A_REQUEST, first(rows.filter(filter::matches), order, limit));
    }

    /**
     * The ids of all workflows, from the keys of the store. So the list is exact at once. {@link IdPages} has their order.
     *
     * @param pageSize zero or less for as many as possible
     * @param token of the previous page; empty for the first one
     */
    public Mono<Page<String>> ids(int pageSize, String token) {
        int size = pageSize > 0 ? Math.min(pageSize, MAX_IDS) : MAX_IDS;
        Flux<String> later = stored.ids().filter(id -> id.compareTo(token) > 0);
        Mono<Page<String>> page = first(later, Comparator.<String>naturalOrder(), size + 1)
                .flatMap(ids -> idPages.of(ids, size, token.isEmpty()));
        return scans.run(BYTES_OF_A_REQUEST, page);
    }

    /** Holds no more than the limit in memory. */
    private static <T> Mono<List<T>> first(Flux<T> items, Comparator<T> order, int limit) {
        Mono<TreeSet<T>> sorted = items.collect(() -> new TreeSet<T>(order), (kept, item) -> {
            if (kept.add(item) && kept.size() > limit) {
                kept.pollLast();
            }
        });
        return sorted.map(List::copyOf);
    }

    /**
     * Makes the index agree with the state store, also while workflows run. Returns the number of workflows; 0 if the store has no index.
     * Fails if the index is unusable.
     */
    public Mono<Long> reindex() {
        Mono<Long> rebuild = indexer.index().use(index -> {
            Mono<Long> added = stored.ids()
                    .filter(WorkflowRow::isStorable)
                    .flatMap(indexer::refresh, READS_OF_A_SCAN)
                    .filter(exists -> exists)
                    .count();
            return removeOrphans(index).then(added);
        });
        return scans.run(BYTES_OF_A_REQUEST, rebuild).defaultIfEmpty(0L);
    }

    /** Those are the rows of workflows that daprd has purged. */
    private Mono<Void> removeOrphans(WorkflowIndex index) {
        int size = WorkflowIndex.MAX_BATCH;
        return index.find(WorkflowFilter.ALL, size)
                .expand(rows -> rows.size() < size
                        ? Mono.empty()
                        : index.find(
                                WorkflowFilter.ALL.olderThan(rows.get(size - 1).position()), size))
                .concatMapIterable(rows -> rows, 1)
                .map(WorkflowRow::instanceId)
                .flatMap(
                        id -> stored.row(id)
                                .hasElement()
                                .flatMap(exists -> exists ? Mono.<Boolean>empty() : indexer.refresh(id)),
                        READS_OF_A_SCAN)
                .then();
    }
}
