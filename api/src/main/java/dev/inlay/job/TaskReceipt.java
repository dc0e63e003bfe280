package dev.inlay.job;

/**
 * What {@link JobClient#submit} has done with a background task.
 *
 * @param name the name of the task, which all tasks of a method with the same key share
 * @param outcome whether the task was stored, and its effect on another task with its key
 * @param isProvisional whether the task has a key and is part of a transaction. Duplicates are then decided after the commit, and the outcome
 *     is the one that the committed tasks would have caused at the time of the call
 */
public record TaskReceipt(String name, Outcome outcome, boolean isProvisional) {

    /** What has become of a task. */
    public enum Outcome {
        /** The task is stored, and no other task had its key. */
        ENQUEUED,
        /** The task is not stored, because another task has its key. */
        DROPPED,
        /** The task is stored in place of a waiting task with its key. */
        REPLACED,
        /** The task is stored, and runs after the running task with its key. */
        FOLLOWS
    }
}
