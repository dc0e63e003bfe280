package dev.inlay.job.internal.sql;

import dev.inlay.internal.sql.Session;
import dev.inlay.job.internal.store.JobStore;
import dev.inlay.job.internal.store.KeyRange;
import dev.inlay.job.internal.store.QueueNames;
import dev.inlay.job.internal.trigger.JobKeys;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Reads the queues of the concurrency keys, as ranges of the index of all queues. */
record KeyQueues(JobScope scope, JobDialect dialect) {

    /** One {@link JobKeys#anyKeyTarget} for each method that has such a queue. */
    List<String> targets(Session session) throws SQLException {
        KeyRange rest = KeyRange.of(QueueNames.PARKED_FOR_KEY);
        List<String> targets = new ArrayList<>();
        for (List<String> first = queues(session, rest, 1); !first.isEmpty(); first = queues(session, rest, 1)) {
            String method = JobKeys.withoutKey(QueueNames.targetOf(first.get(0)));
            targets.add(JobKeys.anyKeyTarget(method));
            rest = rest.after(QueueNames.ofKeys(method));
        }
        return targets;
    }

    List<String> keys(Session session, String methodTarget, String after, int limit) throws SQLException {
        String prefix = QueueNames.ofKeys(methodTarget);
        return queues(session, new KeyRange(prefix + after, KeyRange.of(prefix).to()), limit).stream()
                .map(queue -> queue.substring(prefix.length()))
                .toList();
    }

    private List<String> queues(Session session, KeyRange range, int limit) throws SQLException {
        return dialect.queues(session, scope.stored(range.from()), scope.stored(range.to()), limit).stream()
                .map(queue -> queue.substring(scope.keyPrefix().length()))
                .toList();
    }

    JobStore.Backlog backlog(Session session, String methodTarget, int limit) throws SQLException {
        KeyRange range = KeyRange.of(QueueNames.ofKeys(methodTarget));
        return session.query(
                        "select count(*), min(due_at) from (select due_at from " + dialect.byQueue()
                                + " where queue > ? and queue < ? order by queue, due_at limit ?) counted",
                        ClaimStatements::backlogOf,
                        scope.stored(range.from()),
                        scope.stored(range.to()),
                        limit)
                .get(0);
    }
}
