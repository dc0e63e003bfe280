package dev.inlay.job;

/**
 * What becomes of a background task if its method already has a task with {@linkplain TaskOptions#withKey the same key}. Two tasks with one
 * key never run at the same time.
 */
public enum OnDuplicate {

    /** The new task is dropped, whether the stored task waits or runs. */
    DROP,

    /**
     * The new task replaces a waiting task, with its own arguments, due time and attempts. With a delay, this debounces: the method runs
     * once, that long after the last call. If the stored task is running, the new task follows it as with {@link #RUN_AGAIN}.
     */
    REPLACE,

    /**
     * The new task is dropped if the stored task waits. If the stored task is running, the new task runs after it, and also takes the place
     * of its retries. So a run always begins after the call. If the running task fails, and the new task has other arguments, the running
     * task becomes a failed trigger at once.
     */
    RUN_AGAIN
}
