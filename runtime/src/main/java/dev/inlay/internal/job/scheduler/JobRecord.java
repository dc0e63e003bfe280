package dev.inlay.internal.job.scheduler;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the state store knows about the jobs of its application.
 *
 * @param scheduler the service that may have some of them; null for none
 * @param epoch changes when jobs were left behind in another scheduler; empty until then
 * @param users the instances that have not stopped
 */
record JobRecord(@Nullable SchedulerLocation scheduler, String epoch, List<JobUser> users) {

    /** Documents of version 1 do not name it. */
    static final int VERSION = 1;

    static final JobRecord EMPTY = new JobRecord(null, "", List.of());

    JobRecord with(JobUser user) {
        List<JobUser> all = new ArrayList<>(users);
        if (!all.contains(user)) {
            all.add(user);
        }
        return new JobRecord(scheduler, epoch, all);
    }

    JobRecord without(Predicate<JobUser> removed) {
        return new JobRecord(
                scheduler, epoch, users.stream().filter(removed.negate()).toList());
    }

    JobRecord withScheduler(@Nullable SchedulerLocation other) {
        return new JobRecord(other, epoch, users);
    }

    JobRecord withEpoch(String next) {
        return new JobRecord(scheduler, next, users);
    }

    /** An instance of one kind, other than this one. */
    Optional<JobUser> otherUser(JobUser self, boolean local) {
        return users.stream()
                .filter(user -> user.local() == local && !user.equals(self))
                .findFirst();
    }
}
