package dev.inlay.controlplane.scheduler.admin;

import dev.inlay.controlplane.scheduler.store.BlockingJobTable;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What {@link JobAdministration} does with the failed triggers of a namespace. Blocks. */
record FailedTriggerActions(BlockingJobTable table, String namespace, Instant now) {

    private static final List<String> ALL = List.of("all");

    @FunctionalInterface
    private interface Change {
        int apply(@Nullable String id) throws SQLException;
    }

    /** Namespace, id, name of the job, due time, time of the failure, attempts, reason. */
    static List<Object> describe(FailedTrigger trigger, NamedJob job) {
        return List.of(
                job.getMetadata().getNamespace(),
                trigger.id(),
                JobPaths.of(job),
                trigger.due(),
                trigger.failed(),
                trigger.attempts(),
                trigger.reason());
    }

    int retry(List<String> ids) throws SQLException {
        return change(ids, id -> table.retryFailed(namespace, id, now));
    }

    int discard(List<String> ids) throws SQLException {
        return change(ids, id -> table.discardFailed(namespace, id));
    }

    /** A wrong id changes nothing. */
    private int change(List<String> ids, Change change) throws SQLException {
        if (ids.equals(ALL)) {
            return change.apply(null);
        }
        for (String id : ids) {
            if (!table.hasFailed(namespace, id)) {
                throw new IllegalArgumentException("failed trigger '" + id + "' not found in namespace '" + namespace
                        + "' (expected: an id from the list of failed triggers)");
            }
        }
        int count = 0;
        for (String id : ids) {
            count += change.apply(id);
        }
        return count;
    }
}
