package dev.inlay.internal.job.control;

import dev.inlay.job.TaskPage;
import dev.inlay.job.TaskQuery;
import dev.inlay.job.TaskState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Fills one page of a search. It looks at a limited number of jobs, however many there are. */
final class TaskSearch {

    /** In each state. */
    static final int MAX_EXAMINED = 10_000;

    private static final int CONCURRENT_READS = 10;

    private final TaskFilter filter;
    private final int limit;
    private final List<FoundTask> matches = new ArrayList<>();
    private @Nullable TaskPosition last;
    private int examined;
    private boolean hasMore;

    private TaskSearch(TaskFilter filter) {
        this.filter = filter;
        this.limit = Math.max(1, Math.min(filter.limit(), TaskQuery.MAX_LIMIT));
    }

    static Mono<TaskPage> page(ApplicationStore store, TaskFilter filter) {
        TaskPosition after = TaskPosition.parse(filter.pageToken());
        return StoredTasks.open(store, filter).flatMap(tasks -> new TaskSearch(filter).read(tasks, after));
    }

    private Mono<TaskPage> read(StoredTasks tasks, @Nullable TaskPosition after) {
        return (filter.part().isEmpty() ? listed(tasks, after) : withText(tasks, after))
                .takeWhile(this::accept)
                .thenMany(Flux.fromIterable(matches).flatMapSequential(tasks::completed, CONCURRENT_READS))
                .collectList()
                .map(page -> new TaskPage(page, hasMore && last != null ? last.token() : null, tasks.isComplete()));
    }

    /** Among all states, a long queue without a match must not keep the pages from reaching the next state. */
    private Flux<FoundTask> listed(StoredTasks tasks, @Nullable TaskPosition after) {
        return Flux.fromIterable(filter.states())
                .filter(state -> after == null || state.compareTo(after.state()) >= 0)
                .concatMap(
                        state -> filter.state() == null
                                ? tasks.atMost(MAX_EXAMINED, tasks.inOrder(state, after, limit + 1))
                                : tasks.inOrder(state, after, limit + 1),
                        0);
    }

    private Flux<FoundTask> withText(StoredTasks tasks, @Nullable TaskPosition after) {
        return FoundTask.first(tasks.withText(), after, limit + 1)
                .concatWith(
                        filter.has(TaskState.SUCCEEDED)
                                ? Flux.defer(() -> tasks.inOrder(TaskState.SUCCEEDED, after, limit + 1))
                                : Flux.empty());
    }

    /** Returns false if the task belongs to the next page. */
    private boolean accept(FoundTask found) {
        boolean isMatch = found.task() != null;
        hasMore = (isMatch && matches.size() == limit) || (filter.state() != null && examined++ == MAX_EXAMINED);
        if (!hasMore) {
            last = found.position();
            if (isMatch) {
                matches.add(found);
            }
        }
        return !hasMore;
    }
}
