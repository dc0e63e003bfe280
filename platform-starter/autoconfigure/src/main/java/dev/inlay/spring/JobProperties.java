package dev.inlay.spring;

import dev.inlay.internal.job.store.RetentionRules;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings of jobs.
 *
 * @param include Names of the job methods that this instance runs. A name may end with *.
 * @param exclude Names of the job methods that this instance does not run, even if they are included. A name may end
 *     with *. With * alone, the instance only enqueues jobs.
 * @param workers Maximum number of calls of all job methods together that this instance runs at a time. By default, only each
 *     method has a limit.
 * @param history Limits of the history of runs.
 * @param failedRetention How long a failed task, job or reminder is kept unless it is retried or discarded: a duration such as 30d, or
 *     forever.
 */
public record JobProperties(
        @DefaultValue("*") List<String> include,
        @DefaultValue List<String> exclude,
        @Nullable Integer workers,
        @DefaultValue History history,
        @DefaultValue("forever") String failedRetention) {

    /** @throws IllegalArgumentException if the number of workers is not positive, or the retention is invalid */
    public JobProperties {
        if (workers != null && workers < 1) {
            throw new IllegalArgumentException(
                    "workers is " + workers + " (expected: at least 1; to run no jobs, set inlay.jobs.exclude=*)");
        }
        RetentionRules.Rule.parse("failed-retention", failedRetention);
    }

    /**
     * Limits of the history of the runs of jobs.
     *
     * @param maxAge How long a run of a job is kept in the history.
     * @param maxSize Maximum size of the history of each job method; 0 keeps no runs. The successes of tasks with a key or a
     *     label get ten times this size in addition.
     */
    public record History(
            @DefaultValue("7d") Duration maxAge,
            @DefaultValue("2MB") DataSize maxSize) {}
}
