package dev.inlay.job;

import dev.inlay.annotation.InternalApi;
import dev.inlay.scheduler.JobScheduler;

/** Stands in for the scheduler of a runtime that has none. */
@InternalApi
public final class JobSchedulers {

    private JobSchedulers() {}

    /** No scheduler: calls fail, and nothing is triggered. */
    public static JobScheduler none() {
        return NoJobScheduler.INSTANCE;
    }
}
