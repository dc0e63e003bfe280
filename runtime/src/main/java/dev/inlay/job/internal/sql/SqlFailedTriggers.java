package dev.inlay.job.internal.sql;

import dev.inlay.internal.schedule.Retention;
import dev.inlay.internal.schedule.TriggerLog;
import dev.inlay.job.internal.store.FailedTriggerStore;
import dev.inlay.job.internal.store.StoreException;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.scheduler.FailedTriggers;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The failed triggers in the database; see {@link FailedTriggers}. Methods take the {@linkplain JobKeys#failedOf prefix of an
 * application}, and fail with {@link StoreException}. Thread-safe and non-blocking.
 */
final class SqlFailedTriggers implements FailedTriggerStore {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.scheduler.server");

    private final FailedRows rows;
    private final JobWriter writes;
    private final JobReader reads;
    private final Set<String> waitingTrims = ConcurrentHashMap.newKeySet();

    SqlFailedTriggers(FailedRows rows, JobWriter writes, JobReader reads) {
        this.rows = rows;
        this.writes = writes;
        this.reads = reads;
    }

    @Override
    public Mono<FailedTriggers.Page> list(String prefix, int limit, Instant now) {
        int listed = Math.max(0, Math.min(limit, FailedTriggers.MAX_LISTED));
        return reads.read(session -> new FailedTriggers.Page(
                rows.count(session, prefix, null, now),
                rows.list(session, prefix, listed, true, now).stream()
                        .map(FailedRows.Entry::trigger)
                        .toList()));
    }

    @Override
    public Mono<Integer> retry(String prefix, @Nullable String id, Instant now) {
        return writes.transaction(session -> rows.retry(session, prefix, id, now));
    }

    @Override
    public Mono<Integer> discard(String prefix, @Nullable String id, Instant now) {
        return writes.transaction(session -> rows.discard(session, prefix, id, now));
    }

    /** Triggers that fail at the same time share one statement. Never fails, because the next one does the same. */
    @Override
    public Mono<Void> trim(String prefix, Retention retention, Instant now) {
        return Mono.defer(() -> !waitingTrims.add(prefix)
                ? Mono.empty()
                : writes.transaction(session -> {
                            waitingTrims.remove(prefix);
                            return rows.trim(session, prefix, retention, now);
                        })
                        .doOnNext(TriggerLog::discarded)
                        .doOnError(error -> {
                            waitingTrims.remove(prefix);
                            LOG.debug("Old failed triggers cannot be deleted", error);
                        })
                        .onErrorComplete()
                        .then());
    }
}
