package dev.inlay.spring.test;

import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskReceipt;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A background task that {@link TestTasks} has recorded.
 *
 * @param name the name of the task, as {@code enqueue} has returned it
 * @param method the name of its method, such as {@code WelcomeMails.send}
 * @param arguments the arguments as the method gets them, which are read from the stored JSON
 * @param dueTime when the task is due, in virtual time if the test has that
 * @param options the options with which the task was enqueued, including its keys and its label
 * @param outcome whether the task was new, has replaced a task with its key, or follows one. It is {@code ENQUEUED} until the transaction
 *     of the task has committed
 */
public record EnqueuedTask(
        String name,
        String method,
        List<@Nullable Object> arguments,
        Instant dueTime,
        TaskOptions options,
        TaskReceipt.Outcome outcome) {}
