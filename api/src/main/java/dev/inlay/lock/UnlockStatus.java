package dev.inlay.lock;

/** The result of releasing a lock. */
public enum UnlockStatus {
    /** The owner held the lock, and it is free now. */
    SUCCESS,
    /** Nobody holds the lock. It may have expired. */
    LOCK_DOES_NOT_EXIST,
    /** Another owner holds the lock, and keeps it. */
    LOCK_BELONGS_TO_OTHERS
}
