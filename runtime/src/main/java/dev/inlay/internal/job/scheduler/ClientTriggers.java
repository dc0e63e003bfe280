package dev.inlay.internal.job.scheduler;

import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.schedule.JobHandlers;
import dev.inlay.time.TimeSource;
import java.time.ZoneId;

/** Stores the jobs of an instance that triggers none. The replicas find them when they poll. Thread-safe. */
final class ClientTriggers extends EmbeddedTriggers {

    ClientTriggers(JobStore store, JobHandlers handlers, TimeSource time) {
        super(store, handlers, ZoneId.systemDefault(), 0, time);
    }

    /** A loop that has stopped does not claim a job that is due when it is created. */
    @Override
    protected void start() {
        loop().stop().subscribe();
    }
}
