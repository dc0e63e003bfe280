package dev.inlay.job.internal.run;

import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskReceipt;
import dev.inlay.scheduler.Job;
import java.util.List;
import reactor.core.publisher.Mono;

/** Follows the tasks of this instance from their call to the scheduler, for tests. Must be thread-safe, and must not block. */
public interface TaskListener {

    /** The application asks for a task, which may still be refused. */
    void called(Job task, TaskRecorder.Recorded call, TaskOptions options);

    /** The tasks now wait for the commit of their caller. With JDBC, this is called on the thread of the transaction. */
    void joined(List<Job> tasks);

    /**
     * Wraps the write to the scheduler, which follows the commit if there is one.
     *
     * @param task may be a copy that an outbox has made, or a named job
     */
    Mono<TaskReceipt.Outcome> storing(Job task, Mono<TaskReceipt.Outcome> write);

    /** Forgets all tasks, between two tests. */
    void clear();
}
