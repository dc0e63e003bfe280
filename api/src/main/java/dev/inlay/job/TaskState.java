package dev.inlay.job;

/** Where a background task or a job is on its way. A search for all states returns them in this order. */
public enum TaskState {
    /** The method is running. */
    RUNNING,
    /** An attempt has failed, and the task waits for the end of its back-off. */
    RETRYING,
    /** The attempts are used up. The task is kept as a failed trigger, which can be retried or discarded. */
    FAILED,
    /** The task waits for its turn, or for the end of a pause of its method. */
    DUE,
    /** The task waits for its due time. */
    SCHEDULED,
    /** The method has returned. The task is known for as long as the history has it. */
    SUCCEEDED
}
