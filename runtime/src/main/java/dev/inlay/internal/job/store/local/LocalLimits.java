package dev.inlay.internal.job.store.local;

import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.scheduler.JobSchedulerException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How much memory the local scheduler may use, in bytes.
 *
 * @param jobs all jobs, which are in memory with their data
 * @param inProgress the triggers that are being delivered, whose data are copied several times
 * @param listed the data of one list
 * @param failed all failed triggers
 */
public record LocalLimits(long jobs, long inProgress, long listed, long failed) {

    /** The objects of a job and its places in the table. */
    private static final int OVERHEAD = 400;

    public static LocalLimits ofHeap(long heap) {
        return new LocalLimits(heap / 3, heap / 32, heap / 16, heap / 12);
    }

    /** @throws JobSchedulerException if the jobs would grow past their limit */
    void checkJobs(long bytes, long growth) {
        if (growth > 0 && bytes + growth > jobs) {
            throw tooLarge(
                    "the jobs and reminders of this process would need",
                    bytes + growth,
                    jobs,
                    "less data in jobs, a larger heap, or a scheduler");
        }
    }

    /** @throws JobSchedulerException if the jobs have too much data for a list */
    void checkList(List<JobSpec> found) {
        long data = found.stream().mapToLong(job -> job.data().value().length).sum();
        if (data > listed) {
            throw tooLarge("the data of the listed jobs have", data, listed, "get or delete them by their names");
        }
    }

    static JobSchedulerException tooLarge(String subject, long bytes, long limit, String cure) {
        return new JobSchedulerException(
                JobSchedulerException.Reason.FAILED,
                subject + " " + (bytes >> 10) + " KiB (expected: at most " + (limit >> 10) + " KiB; cure: " + cure
                        + ")",
                null);
    }

    static long sizeOf(JobSpec job) {
        long actor =
                job.key().target() instanceof JobTarget.Actor target ? length(target.type()) + length(target.id()) : 0;
        return OVERHEAD
                + actor
                + length(job.key().name())
                + length(job.schedule())
                + length(job.dueTime())
                + length(job.ttl())
                + length(job.data().type())
                + job.data().value().length;
    }

    private static long length(@Nullable String text) {
        return text == null ? 0 : text.length();
    }
}
