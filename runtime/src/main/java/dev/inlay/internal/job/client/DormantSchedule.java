package dev.inlay.internal.job.client;

import dev.inlay.internal.job.model.ReservedJobs;
import java.time.Instant;
import java.util.List;

/**
 * The progress of a schedule that no instance declares, as it is stored.
 *
 * @param name that of its job
 * @param formerNames those of its last declaration, under which a rollback declares it again
 * @param since when its job was deleted
 */
public record DormantSchedule(String name, List<String> formerNames, ScheduleProgress progress, Instant since) {

    /** The stored job that holds this record. Deleting that job forgets the schedule. */
    public String storedName() {
        return ReservedJobs.DORMANT_PREFIX + name;
    }

    /** Whether the two are the same schedule, before or after a rename. */
    boolean isOf(String job, List<String> formerNamesOfJob) {
        return name.equals(job)
                || formerNames.contains(job)
                || formerNamesOfJob.stream().anyMatch(former -> name.equals(former) || formerNames.contains(former));
    }
}
