package dev.inlay.job;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** When a background task is due, and its key against duplicates. The options are immutable. */
public final class TaskOptions {

    private static final TaskOptions NOW = after(Duration.ZERO);

    private final JobOptions schedule;
    private final @Nullable String key;

    private TaskOptions(JobOptions schedule, @Nullable String key) {
        this.schedule = schedule;
        this.key = key;
    }

    /** {@return options for a task that is due immediately} */
    public static TaskOptions now() {
        return NOW;
    }

    /**
     * Returns options for a task that is due after a delay.
     *
     * @param delay the time from enqueueing the task until it is due
     * @return the new options
     */
    public static TaskOptions after(Duration delay) {
        return new TaskOptions(JobOptions.after(delay.isNegative() ? Duration.ZERO : delay), null);
    }

    /**
     * Returns options for a task that is due at a point in time.
     *
     * @param time the due time. If it is in the past, the task is due immediately
     * @return the new options
     */
    public static TaskOptions at(Instant time) {
        return new TaskOptions(JobOptions.at(time), null);
    }

    /**
     * Returns a copy of these options with a key against duplicates. The task is not enqueued while the same method has a task with this key
     * that is waiting or running.
     *
     * @param key any text, such as the id of an order
     * @return the new options
     */
    public TaskOptions withKey(String key) {
        return new TaskOptions(schedule, Objects.requireNonNull(key, "the key of a task is null"));
    }

    JobOptions schedule() {
        return schedule;
    }

    @Nullable String key() {
        return key;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TaskOptions options
                && schedule.equals(options.schedule)
                && Objects.equals(key, options.key);
    }

    @Override
    public int hashCode() {
        return Objects.hash(schedule, key);
    }

    @Override
    public String toString() {
        return "TaskOptions[due=" + schedule.dueTime() + ", key=" + key + "]";
    }
}
