package dev.inlay.internal.job.model;

import dev.inlay.job.OnDuplicate;
import dev.inlay.job.TaskReceipt;

/** Decides the outcome for a task whose key a stored task has. Pure. */
public final class DuplicateRule {

    private DuplicateRule() {}

    /** @param isClaimed whether the stored task may have begun to run */
    public static TaskReceipt.Outcome outcome(OnDuplicate choice, boolean isClaimed) {
        return switch (choice) {
            case DROP -> TaskReceipt.Outcome.DROPPED;
            case REPLACE -> isClaimed ? TaskReceipt.Outcome.FOLLOWS : TaskReceipt.Outcome.REPLACED;
            case RUN_AGAIN -> isClaimed ? TaskReceipt.Outcome.FOLLOWS : TaskReceipt.Outcome.DROPPED;
        };
    }
}
