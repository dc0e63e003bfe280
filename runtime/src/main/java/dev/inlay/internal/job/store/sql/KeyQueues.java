package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.sql.Session;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Reads the queues of the concurrency keys, as ranges of the index of all queues. */
record KeyQueues(JobScope scope, JobDialect dialect, QueueFloors floors) {

    /** The {@linkplain QueueNames#ofKeys prefix} of each method that has such a queue with a job at or above the floor. */
    List<String> prefixes(Session session, long floor) throws SQLException {
        KeyRange rest = KeyRange.of(QueueNames.PARKED_FOR_KEY);
        List<String> prefixes = new ArrayList<>();
        for (List<String> first = queues(session, rest, floor, 1);
                !first.isEmpty();
                first = queues(session, rest, floor, 1)) {
            prefixes.add(prefixOf(first.getFirst()));
            rest = rest.after(prefixes.getLast());
        }
        return prefixes;
    }

    /** What the queue of a key has in common with those of the other keys of its method. */
    static String prefixOf(String queue) {
        // A prefix has no key yet.
        return QueueNames.ofKeys(QueueNames.targetOf(queue + "*").withoutKey());
    }

    /** The queue of the {@link QueueTarget.Method#withAnyKey}, which stands for all queues with a prefix. */
    static String anyQueue(String prefix) {
        return prefix + "*";
    }

    List<String> keys(Session session, QueueTarget methodTarget, String after, int limit) throws SQLException {
        String prefix = QueueNames.ofKeys(methodTarget);
        return queues(session, new KeyRange(prefix + after, KeyRange.of(prefix).to()), floors.of(prefix), limit)
                .stream()
                .map(queue -> queue.substring(prefix.length()))
                .toList();
    }

    List<String> queues(Session session, KeyRange range, long floor, int limit) throws SQLException {
        return dialect.queues(session, scope.stored(range.from()), scope.stored(range.to()), floor, limit).stream()
                .map(queue -> queue.substring(scope.keyPrefix().length()))
                .toList();
    }

    JobStore.Backlog backlog(Session session, QueueTarget methodTarget, int limit) throws SQLException {
        KeyRange range = KeyRange.of(QueueNames.ofKeys(methodTarget));
        return session.query(
                        "select count(*), min(due_at) from (select due_at from " + dialect.byQueue()
                                + " where queue > ? and queue < ? and due_at >= ? order by queue, due_at limit ?) counted",
                        ClaimStatements::backlogOf,
                        scope.stored(range.from()),
                        scope.stored(range.to()),
                        floors.of(range.from()),
                        limit)
                .get(0);
    }
}
