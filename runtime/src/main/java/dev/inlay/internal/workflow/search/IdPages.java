package dev.inlay.internal.workflow.search;

import dev.inlay.internal.state.WorkflowFilter;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.state.WorkflowRow.Position;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.search.WorkflowSearch.Page;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The pages of {@code ListInstanceIDs}. A short list of one page has the oldest workflow first, as Dapr's has in a SQL database. Any other
 * is in the order of the ids, as Dapr's is in Redis: the keys do not have the time of creation, so each page would read all workflows, and
 * continue-as-new would move a workflow to another page.
 *
 * @param reads how many workflows are read at a time
 */
record IdPages(IndexAccess index, StoredWorkflows stored, int reads) {

    /** The page size of Dapr's SDK for Go. */
    private static final int MAX_BY_CREATION = 1_024;

    /** A gRPC client accepts 4 MiB by default. The rest is for the token. */
    private static final int MAX_BYTES = (4 << 20) - (4 << 10);

    /** The tag and the length of a string in protobuf. */
    private static final int BYTES_AROUND_AN_ID = 3;

    /** @param ids in their order, with one more than the size if there is another page */
    Mono<Page<String>> of(List<String> ids, int size, boolean isFirst) {
        return isFirst && ids.size() > 1 && ids.size() <= Math.min(size, MAX_BY_CREATION)
                ? oldestFirst(ids).map(sorted -> new Page<>(sorted, null))
                : Mono.just(Page.of(ids, Math.min(size, fittingIntoAMessage(ids)), last -> last));
    }

    private static int fittingIntoAMessage(List<String> ids) {
        long bytes = 0;
        for (int i = 0; i < ids.size(); i++) {
            bytes += ids.get(i).getBytes(StandardCharsets.UTF_8).length + BYTES_AROUND_AN_ID;
            if (bytes > MAX_BYTES) {
                return Math.max(1, i);
            }
        }
        return ids.size();
    }

    /** The index only saves reads, so it may lag or fail. */
    private Mono<List<String>> oldestFirst(List<String> ids) {
        Mono<Map<String, Position>> indexed = index.use(open -> open.find(WorkflowFilter.ALL, MAX_BY_CREATION))
                .onErrorComplete()
                .flatMapIterable(rows -> rows)
                .collectMap(WorkflowRow::instanceId, WorkflowRow::position);
        return indexed.flatMapMany(known -> Flux.fromIterable(ids)
                        .flatMap(id -> Mono.justOrEmpty(known.get(id)).switchIfEmpty(read(id)), reads))
                .sort(Position.NEWEST_FIRST.reversed())
                .map(Position::instanceId)
                .collectList();
    }

    /** A workflow that is damaged, or changes too fast to be read, comes last. */
    private Mono<Position> read(String id) {
        return stored.row(id)
                .map(WorkflowRow::position)
                .onErrorComplete(error -> Refusal.of(error) == Refusal.RETRY)
                .defaultIfEmpty(new Position(WorkflowRow.MAX_MICROS, id));
    }
}
