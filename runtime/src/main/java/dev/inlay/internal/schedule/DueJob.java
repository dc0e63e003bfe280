package dev.inlay.internal.schedule;

/**
 * A trigger of a job.
 *
 * @param isRetry whether it is a failed trigger that is delivered again; its key may belong to another job by now
 * @param stored the data as the scheduler has them, which may be encrypted
 */
public record DueJob(JobKey key, JobData data, boolean isRetry, JobData stored) {

    /** A trigger as the scheduler has it. */
    public DueJob(JobKey key, JobData data, boolean isRetry) {
        this(key, data, isRetry, data);
    }

    /** A trigger of the job that has this key. */
    public DueJob(JobKey key, JobData data) {
        this(key, data, false);
    }
}
