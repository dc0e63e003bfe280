package dev.inlay.internal.job.run;

import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskReceipt;
import java.util.List;
import reactor.core.publisher.Mono;

/** Follows the tasks of this instance from their call to the scheduler, for tests. Must be thread-safe, and must not block. */
public interface TaskListener {

    /** The application asks for a task, which may still be refused. */
    void called(JobSpec task, TaskRecorder.Recorded call, TaskOptions options);

    /** The tasks now wait for the commit of their caller. With JDBC, this is called on the thread of the transaction. */
    void joined(List<JobSpec> tasks);

    /**
     * Wraps the write to the scheduler, which follows the commit if there is one.
     *
     * @param task may be a copy that an outbox has made, or a named job
     */
    Mono<TaskReceipt.Outcome> storing(JobSpec task, Mono<TaskReceipt.Outcome> write);

    /** Forgets all tasks, between two tests. */
    void clear();
}
