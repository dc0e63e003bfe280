package dev.inlay.internal.job.scheduler;

import dev.inlay.internal.schedule.JobScheduler;

/** Stands in for the scheduler of a runtime that has none. */
public final class JobSchedulers {

    private JobSchedulers() {}

    /** No scheduler: calls fail, and nothing is triggered. */
    public static JobScheduler none() {
        return NoJobScheduler.INSTANCE;
    }
}
