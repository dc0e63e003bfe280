package dev.inlay.internal.job.run;

import dev.inlay.job.TaskCall;

/** Finds out which call a {@link TaskCall} makes. Thread-safe. */
public interface TaskRecorder {

    /** @param arguments as {@link JobDefinition#arguments} reads them */
    @SuppressWarnings("ArrayRecordComponent") // Is only passed on.
    record Recorded(JobDefinition method, byte[] arguments) {}

    /** @throws IllegalArgumentException if the application's function would run a method instead of having its call recorded */
    default void check(Class<?> type, Class<?> function) {}

    /** Whether {@link #record} would first have to {@link #search}, because this instance has no bean of the type. */
    default boolean needsSearch(Class<?> type) {
        return false;
    }

    /** Looks for the methods of the type on the class path, which blocks. */
    default void search(Class<?> type) {}

    /** @throws IllegalArgumentException unless it calls exactly one method that may be enqueued */
    <T> Recorded record(Class<T> type, TaskCall<T> call);
}
