package dev.inlay.internal.job.run;

import dev.inlay.internal.call.MethodInvoker;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A job method of this instance.
 *
 * @param name is valid as the name of a job
 * @param jobs the names of its jobs, apart from tasks. A {@code *} at the end stands for any text
 * @param isDurable whether it has {@code @Durable}, and so may be called by tasks
 * @param runsAfter how long after its start this instance begins to run the jobs; null if it leaves them to other instances
 * @param arguments gets the name and the data of a job
 * @param formerNames the other names under which tasks, jobs and the progress of schedules may be stored
 */
public record JobDefinition(
        String name,
        List<String> jobs,
        boolean isDurable,
        @Nullable Duration runsAfter,
        JobPolicy policy,
        MethodInvoker invoker,
        BiFunction<String, byte[], @Nullable Object[]> arguments,
        List<String> formerNames) {

    /** For a method that has had no other name. */
    public JobDefinition(
            String name,
            List<String> jobs,
            boolean isDurable,
            @Nullable Duration runsAfter,
            JobPolicy policy,
            MethodInvoker invoker,
            BiFunction<String, byte[], @Nullable Object[]> arguments) {
        this(name, jobs, isDurable, runsAfter, policy, invoker, arguments, List.of());
    }
}
