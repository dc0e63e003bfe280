package dev.inlay.internal.job.control;

import dev.inlay.job.TaskInfo;
import java.util.Comparator;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

/**
 * What a search has looked at.
 *
 * @param task null if it is no match. It still tells how far the search has come
 * @param unread the key in the store if the task was read without its data, and so lacks its label and its arguments
 */
record FoundTask(
        TaskPosition position,
        @Nullable TaskInfo task,
        @Nullable String unread) {

    static final Comparator<FoundTask> ORDER = Comparator.comparing(FoundTask::position);

    /** The first matches after a position, of tasks that come in any order and may be repeated. Only these stay in memory. */
    static Flux<FoundTask> first(Flux<FoundTask> all, @Nullable TaskPosition after, int limit) {
        return all.filter(found -> found.task != null && found.position.isAfter(after))
                .collect(() -> new TreeSet<>(ORDER), (first, found) -> {
                    first.add(found);
                    if (first.size() > limit) {
                        first.pollLast();
                    }
                })
                .flatMapIterable(first -> first);
    }
}
