package dev.inlay.spring;

import dev.inlay.job.internal.control.HistoryLimits;
import dev.inlay.job.internal.store.RetentionRules;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings of jobs.
 *
 * @param springCron Whether the cron expression of a Job annotation has the meaning that it has in Spring's Scheduled
 *     annotation. Defaults to false, but to true with inlay.defaults=2.
 * @param include Names of the job methods that this instance runs. A name may end with *.
 * @param exclude Names of the job methods that this instance does not run, even if they are included. A name may end
 *     with *. With * alone, the instance only enqueues jobs.
 * @param workers Maximum number of calls of all job methods together that this instance runs at a time. By default, only each
 *     method has a limit.
 * @param history Limits of the history of runs.
 * @param failedRetention How long a failed task, job or reminder is kept unless it is retried or discarded: a duration such as 30d, or
 *     forever. By default, each method keeps at most 10,000 for seven days, but with inlay.defaults=3 all of them forever.
 * @param followOwnKey Whether a task that a running task enqueues under its own key runs afterwards, unless its options have a choice for
 *     duplicates. Otherwise it is dropped, with a warning. Defaults to false, but to true with inlay.defaults=3.
 */
public record JobProperties(
        @Nullable Boolean springCron,
        @DefaultValue("*") List<String> include,
        @DefaultValue List<String> exclude,
        @Nullable Integer workers,
        @DefaultValue History history,
        @Nullable String failedRetention,
        @Nullable Boolean followOwnKey) {

    static final JobProperties DEFAULTS = new JobProperties(
            null,
            List.of("*"),
            List.of(),
            null,
            new History(HistoryLimits.DEFAULT.maxAge(), DataSize.ofBytes(HistoryLimits.DEFAULT.maxBytes())));

    /** @throws IllegalArgumentException if the number of workers is not positive, or the retention is invalid */
    @ConstructorBinding
    public JobProperties {
        if (workers != null && workers < 1) {
            throw new IllegalArgumentException(
                    "workers is " + workers + " (expected: at least 1; to run no jobs, set inlay.jobs.exclude=*)");
        }
        if (failedRetention != null) {
            RetentionRules.Rule.parse("failed-retention", failedRetention);
        }
    }

    /** Creates settings without those that were added later. */
    public JobProperties(
            @Nullable Boolean springCron,
            List<String> include,
            List<String> exclude,
            @Nullable Integer workers,
            History history) {
        this(springCron, include, exclude, workers, history, null, null);
    }

    /**
     * Limits of the history of the runs of jobs.
     *
     * @param maxAge How long a run of a job is kept in the history.
     * @param maxSize Maximum size of the history of each job method; 0 keeps no runs. The successes of tasks with a key or a
     *     label get ten times this size in addition.
     * @param arguments Whether the history keeps up to 256 bytes of the arguments of each task that has succeeded. Defaults to false,
     *     but to true with inlay.defaults=3.
     */
    public record History(
            @DefaultValue("7d") Duration maxAge,
            @DefaultValue("2MB") DataSize maxSize,
            @DefaultValue("false") boolean arguments) {

        @ConstructorBinding
        public History {}

        /** Creates limits for a history without arguments. */
        public History(Duration maxAge, DataSize maxSize) {
            this(maxAge, maxSize, false);
        }
    }
}
