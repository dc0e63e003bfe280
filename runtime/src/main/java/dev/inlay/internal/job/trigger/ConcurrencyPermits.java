package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.time.TimeSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Mono;

/**
 * Shares the concurrency limit of a method between the replicas. A document says how many runs each replica may have. A replica keeps its
 * permits while there is a backlog, so they cost no write for each job. They end with its registration, as its claims do.
 *
 * <p>Invariant: a replica uses no more permits than the document gives it. Belongs to the {@link LoopThread}.
 */
final class ConcurrencyPermits {

    /** The first renewal after a read may have begun before the replica in question has joined. */
    private static final int RENEWALS_UNTIL_GONE = 2;

    private static final int RENEWALS_UNTIL_FORGOTTEN = 100;

    private final JobStore store;
    private final LoopThread thread;
    private final UnreadableDocuments unreadable;
    private final Map<QueueTarget, Share> shares = new HashMap<>();

    /** For runs that were found with permits, how many renewals have not listed them since. */
    private final Map<Long, Integer> missing = new ConcurrentHashMap<>();

    private long self;

    /** The document: the number of permits by the run of a replica. */
    record Holders(Map<Long, Integer> permits) {}

    private static final class Share {
        private int held;
        private int asked;
        private boolean isWriting;

        /** Whether the document was read since the last renewal. */
        private boolean isChecked;
    }

    ConcurrencyPermits(JobStore store, LoopThread thread, TimeSource time) {
        this.store = store;
        this.thread = thread;
        this.unreadable = new UnreadableDocuments(time);
    }

    /** After each renewal. All permits are then asked for again: some may be free by now, or lost in a failover, or past a lower limit. */
    void registered(long own, Set<Long> all) {
        if (own != self) {
            self = own;
            shares.clear();
        }
        missing.keySet().removeAll(all);
        missing.replaceAll((run, renewals) -> renewals + 1);
        missing.values().removeIf(renewals -> renewals > RENEWALS_UNTIL_FORGOTTEN);
        shares.values().forEach(share -> share.isChecked = false);
    }

    /** The registration has ended. */
    void forget() {
        self = 0;
        shares.clear();
    }

    int held(QueueTarget target) {
        Share share = shares.get(target);
        return share == null ? 0 : share.held;
    }

    /** Whether permits are held or asked for. */
    boolean has(QueueTarget target) {
        return shares.containsKey(target);
    }

    /** @param changed is called after a write, and must call this method again */
    void want(QueueTarget target, int wanted, int limit, Runnable changed) {
        if (wanted == 0 && !has(target)) {
            return;
        }
        Share share = shares.computeIfAbsent(target, absent -> new Share());
        if (store.isLocal()) {
            share.held = wanted;
        } else if (self != 0 && !share.isWriting && (wanted < share.held || !share.isChecked || wanted > share.asked)) {
            share.held = Math.min(share.held, wanted);
            share.isWriting = true;
            share.asked = wanted;
            // The retries let the method run again once its document is replaced or deleted.
            Mono<Integer> write = unreadable.recover(
                    write(SchedulerDocuments.PERMITS + target.text(), self, wanted, limit),
                    () -> "The runs of '" + target.asMethod().name()
                            + "' wait until their concurrency permits can be read",
                    error -> Mono.error(new StoreException(error, false)));
            thread.read(write, granted -> {
                share.isWriting = false;
                share.held = granted;
                share.isChecked = true;
                changed.run();
            });
        }
        if (wanted == 0 && !share.isWriting) {
            shares.remove(target);
        }
    }

    /** Stores an absolute number, so it can be repeated after a lost reply. */
    private Mono<Integer> write(String key, long own, int wanted, int limit) {
        return SchedulerDocuments.untilWritten(store.documents()
                .get(key)
                .defaultIfEmpty("")
                .flatMap(stored -> {
                    Map<Long, Integer> next = new TreeMap<>(
                            stored.isEmpty()
                                    ? Map.of()
                                    : SchedulerDocuments.decode(key, stored, Holders.class)
                                            .permits());
                    next.remove(own);
                    next.keySet().removeIf(run -> missing.computeIfAbsent(run, absent -> 0) >= RENEWALS_UNTIL_GONE);
                    int free = limit
                            - next.values().stream().mapToInt(Integer::intValue).sum();
                    int granted = Math.max(0, Math.min(wanted, free));
                    if (granted > 0) {
                        next.put(own, granted);
                    }
                    return SchedulerDocuments.replace(store.documents(), key, stored, new Holders(next))
                            .map(written -> granted);
                }));
    }
}
