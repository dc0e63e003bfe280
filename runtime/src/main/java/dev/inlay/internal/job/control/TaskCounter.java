package dev.inlay.internal.job.control;

import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.TaskCount;
import dev.inlay.job.TaskState;
import java.util.Collections;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Counts the tasks of one search. The queues of methods are counted in their index, and the other tasks are read. */
final class TaskCounter {

    private static final int MAX = TaskSearch.MAX_EXAMINED;

    private final ApplicationStore store;
    private final TaskFilter filter;
    private final StoredTasks tasks;

    private record Counted(String method, long count) {}

    private TaskCounter(ApplicationStore store, TaskFilter filter, StoredTasks tasks) {
        this.store = store;
        this.filter = filter;
        this.tasks = tasks;
    }

    static Mono<TaskCount> count(ApplicationStore store, TaskFilter filter) {
        return StoredTasks.open(store, filter)
                .flatMap(tasks -> sum(new TaskCounter(store, filter, tasks).all(), tasks::isComplete));
    }

    /** Without a limit. */
    static Mono<TaskCount> allFailed(ApplicationStore store) {
        return sum(
                store.jobs()
                        .failedTriggers()
                        .queues(store.failedPrefix(), store.time().now())
                        .flatMapIterable(queues -> queues)
                        .concatMap(queue -> failedIn(store, queue, Integer.MAX_VALUE)),
                () -> true);
    }

    private static Mono<Counted> failedIn(ApplicationStore store, String queue, int limit) {
        return store.listing().count(queue, limit).map(count -> new Counted(QueueNames.methodOfFailed(queue), count));
    }

    private static Mono<TaskCount> sum(Flux<Counted> parts, BooleanSupplier isComplete) {
        return parts.filter(part -> part.count() > 0)
                .collect(TreeMap<String, Long>::new, (sums, part) -> sums.merge(part.method(), part.count(), Long::sum))
                .map(sums -> new TaskCount(
                        sums.values().stream().mapToLong(Long::longValue).sum(),
                        Collections.unmodifiableMap(sums),
                        isComplete.getAsBoolean()));
    }

    private Flux<Counted> all() {
        if (filter.part().isEmpty()) {
            return Flux.fromIterable(filter.states()).concatMap(this::inState);
        }
        return each(tasks.withText())
                .concatWith(filter.has(TaskState.SUCCEEDED) ? inState(TaskState.SUCCEEDED) : Flux.empty());
    }

    private Flux<Counted> inState(TaskState state) {
        return switch (state) {
            case FAILED ->
                tasks.failedQueues()
                        .concatMap(queue -> failedIn(store, queue, MAX + 1))
                        .map(this::limited);
            case DUE -> backlogs().concatWith(each(tasks.atMost(MAX, tasks.dueOutsideOfMethods())));
            case SUCCEEDED ->
                each(tasks.atMost(MAX, new SucceededTasks(store, filter).all().distinct(FoundTask::position)));
            case RUNNING, RETRYING, SCHEDULED -> each(tasks.atMost(MAX, tasks.inOrder(state, null, MAX + 1)));
        };
    }

    /** A method may have due tasks only in the queues of its concurrency keys. */
    private Flux<Counted> backlogs() {
        return tasks.parkedQueues()
                .map(QueueNames::targetOf)
                .concatWith(new TaskLookup(store)
                        .methods()
                        .map(method -> store.target().taskMethod(method)))
                .distinct()
                .filter(target -> filter.hasMethod(methodOf(target)))
                .concatMap(target -> parkedFor(target).map(count -> limited(new Counted(methodOf(target), count))));
    }

    /** The backlog of an application's target would include the concurrency keys of all its methods. */
    private Mono<Long> parkedFor(QueueTarget target) {
        return target.isOfMethod()
                ? store.jobs().backlog(target, MAX + 1).map(JobStore.Backlog::count)
                : store.listing().count(QueueNames.parked(target), MAX + 1);
    }

    private static String methodOf(QueueTarget target) {
        return target.isOfMethod() ? target.asMethod().name() : JobMethodStatus.OTHER;
    }

    private Counted limited(Counted counted) {
        if (counted.count() > MAX) {
            tasks.cut();
        }
        return new Counted(counted.method(), Math.min(counted.count(), MAX));
    }

    private static Flux<Counted> each(Flux<FoundTask> found) {
        return found.mapNotNull(FoundTask::task).map(task -> new Counted(task.method(), 1));
    }
}
