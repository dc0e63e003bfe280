package dev.inlay.internal.workflow.typed;

import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.workflow.search.WorkflowQuery;
import dev.inlay.internal.workflow.search.WorkflowSearch;
import dev.inlay.internal.workflow.typed.declaration.Catalog;
import dev.inlay.workflow.WorkflowStatus;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Warns at the start of open workflows whose class is gone. They would otherwise stall only when they are woken, perhaps days later. */
record MissingClasses(Catalog catalog, WorkflowSearch search) {

    /** So that a start stays cheap with millions of open workflows. */
    private static final int MAX_PAGES = 10;

    private static final List<String> OPEN = Stream.of(WorkflowStatus.values())
            .filter(status -> !status.hasEnded())
            .map(WorkflowStatus::name)
            .toList();

    /** Never fails. A store without an index is not scanned. */
    Mono<Void> warn() {
        return page(null)
                .expand(last -> last.nextToken() == null ? Mono.empty() : page(last.nextToken()))
                .take(MAX_PAGES)
                .concatMapIterable(WorkflowSearch.Page::items, 1)
                // The workflows of Dapr's SDKs have no version, or a name for it.
                .filter(row -> row.version().matches("\\d+") && catalog.find(row.name(), row.version()) == null)
                .distinct(row -> List.of(row.name(), row.version()))
                .doOnNext(row -> LoggerFactory.getLogger(MissingClasses.class)
                        .warn(
                                "There is no @Workflow class for '{}' with the version {}, but workflows such as '{}' are open (cure: deploy it until they have ended, or terminate them)",
                                row.name(),
                                row.version(),
                                row.instanceId()))
                .then()
                .onErrorComplete();
    }

    private Mono<WorkflowSearch.Page<WorkflowRow>> page(@Nullable String token) {
        return search.findInIndex(new WorkflowQuery(null, OPEN, List.of(), null, null, WorkflowQuery.MAX_LIMIT, token));
    }
}
