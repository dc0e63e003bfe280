package dev.inlay.internal.job.control;

import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.store.FailedJobs;
import dev.inlay.job.JobRun;
import dev.inlay.job.TaskInfo;
import dev.inlay.job.TaskState;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link TaskQuery} as the scheduler gets it.
 *
 * @param state null for all
 * @param methods the names of one method; empty for all methods
 * @param text empty for all tasks
 * @param methodsOfJobs the names of the methods, by the names and patterns of their jobs
 * @param maxAge of the history
 */
public record TaskFilter(
        @Nullable TaskState state,
        List<String> methods,
        String text,
        boolean withArguments,
        int limit,
        String pageToken,
        Map<String, String> methodsOfJobs,
        Duration maxAge) {

    List<TaskState> states() {
        return state == null ? List.of(TaskState.values()) : List.of(state);
    }

    boolean has(TaskState other) {
        return state == null || state == other;
    }

    boolean hasMethod(String method) {
        return methods.isEmpty() || methods.contains(method);
    }

    /** In lower case. */
    String part() {
        return text.strip().toLowerCase(Locale.ROOT);
    }

    /** The end of the name of a task whose key is the text. The name has only the hash of a long key. */
    String idForKey() {
        return TaskNames.of("", text).substring(TaskNames.prefixOf("").length());
    }

    Predicate<TaskInfo> matcher() {
        String part = part();
        String nameEnd = ":" + idForKey();
        Predicate<TaskInfo> hasText = task -> task.name().endsWith(nameEnd)
                || textsOf(task).anyMatch(each -> each.toLowerCase(Locale.ROOT).contains(part));
        return task -> has(task.state()) && hasMethod(task.method()) && (part.isEmpty() || hasText.test(task));
    }

    /** Whether the search is for the task of a run, in whichever state. */
    public boolean isFor(JobRun run, TaskText text) {
        return matcher().test(describe(run, text, Objects.requireNonNullElse(state, TaskState.RUNNING)));
    }

    /** A task as far as its run tells. */
    TaskInfo describe(JobRun run, TaskText text, TaskState current) {
        return new TaskInfo(
                run.job(),
                run.method(),
                current,
                run.started(),
                run.attempt() - 1,
                text.key() == null ? TaskNames.keyOf(run.job()) : text.key(),
                text.label(),
                withArguments ? text.arguments() : null,
                run.id(),
                null);
    }

    /** The random part of a name would match any number now and then, so the name of a task matches only from its beginning. */
    private Stream<String> textsOf(TaskInfo task) {
        TaskInfo.Failure failure = task.failure();
        boolean isTask = TaskNames.methodOf(task.name()) != null;
        return Stream.<@Nullable String>of(
                        !isTask || part().startsWith(TaskNames.PREFIX) ? task.name() : null,
                        task.method(),
                        task.key(),
                        task.label(),
                        task.arguments(),
                        failure == null ? null : failure.reason(),
                        failure != null && FailedJobs.isId(text) ? failure.id() : null)
                .flatMap(Stream::ofNullable);
    }
}
