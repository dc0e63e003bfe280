package dev.inlay.controlplane.scheduler.store;

import dev.inlay.internal.job.store.JobStore;
import dev.inlay.testkit.internal.job.JobStoreRules;

class InMemoryJobsTests extends JobStoreRules {

    private final InMemoryJobs jobs = new InMemoryJobs();

    @Override
    protected JobStore connect() {
        return jobs.connect(call -> call);
    }

    @Override
    protected void disconnect() {}
}
