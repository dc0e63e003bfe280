package dev.inlay.internal.job.control;

import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.job.TaskInfo;
import dev.inlay.job.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.util.function.Tuple2;

/** Reads the successes in the {@link RunHistory} for one search. */
record SucceededTasks(ApplicationStore store, TaskFilter filter) {

    /** Instances report their runs once a second, so a log is in the order of time but for this much. */
    private static final Duration DISORDER = Duration.ofSeconds(5);

    /** The first after a position, which is null for the beginning. */
    Flux<FoundTask> inOrder(@Nullable TaskPosition after, int needed) {
        return FoundTask.first(
                logs().concatMap(log ->
                        enough(read(log).filter(found -> found.position().isAfter(after)), needed)),
                after,
                needed);
    }

    /** In any order. A run can be repeated. */
    Flux<FoundTask> all() {
        return logs().concatMap(this::read, 0);
    }

    /** The runs with a key or a label are in both logs of their method, and have their text only in the first. */
    private Flux<String> logs() {
        return (filter.methods().isEmpty() ? RunHistory.methods(store) : Flux.fromIterable(filter.methods()))
                .concatMapIterable(method -> List.of(
                        RunHistory.log(store, method, RunHistory.Log.FOUND),
                        RunHistory.log(store, method, RunHistory.Log.OTHER)));
    }

    private static Flux<FoundTask> enough(Flux<FoundTask> log, int needed) {
        return Flux.defer(() -> {
            AtomicReference<Instant> earliest = new AtomicReference<>(Instant.MIN);
            return log.index()
                    .doOnNext(each -> {
                        if (each.getT1() == needed) {
                            earliest.set(each.getT2().position().time().minus(DISORDER));
                        }
                    })
                    .map(Tuple2::getT2)
                    .takeWhile(found -> !found.position().time().isBefore(earliest.get()));
        });
    }

    private Flux<FoundTask> read(String log) {
        Instant oldest = store.time().now().minus(filter.maxAge());
        Predicate<TaskInfo> matcher = filter.matcher();
        String method = RunHistory.methodOf(store, log);
        return RunHistory.lines(store, log, mayMatch(method), RunHistory.SEGMENTS_PER_SEARCH, RunHistory.Success.class)
                .filter(RunHistory.Success::hasSucceeded)
                .map(run -> describe(run, method))
                .filter(task -> !task.time().isBefore(oldest) && matcher.test(task))
                .map(task -> new FoundTask(
                        new TaskPosition(TaskState.SUCCEEDED, task.time(), Objects.requireNonNull(task.runId())),
                        task,
                        null));
    }

    /** Spares a search from parsing each line. */
    private Predicate<String> mayMatch(String method) {
        if (!store.keys().isEmpty() || method.toLowerCase(Locale.ROOT).contains(filter.part())) {
            return lines -> true;
        }
        String quoted = SchedulerDocuments.encode(filter.part());
        String part = quoted.substring(1, quoted.length() - 1).toLowerCase(Locale.ROOT);
        String id = filter.idForKey();
        return lines -> lines.contains(id) || lines.toLowerCase(Locale.ROOT).contains(part);
    }

    private TaskInfo describe(RunHistory.Success run, String method) {
        TaskText text =
                Objects.requireNonNullElse(run.task(), TaskText.NONE).mapArguments(store.keys()::decryptIfPossible);
        return new TaskInfo(
                run.job(),
                method,
                TaskState.SUCCEEDED,
                run.ended(),
                run.attempt() - 1,
                text.key() == null ? TaskNames.keyOf(run.job()) : text.key(),
                text.label(),
                filter.withArguments() ? text.arguments() : null,
                run.id(),
                null);
    }
}
