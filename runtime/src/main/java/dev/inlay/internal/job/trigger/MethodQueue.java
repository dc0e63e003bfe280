package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.schedule.TriggerOutcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * How many due jobs of one method this replica takes from the store: as many as its instances run at a time, and as many more as they
 * have just finished. So short jobs do not wait for the database, and long ones stay there for other replicas. Pure; not thread-safe.
 */
final class MethodQueue {

    private static final long PREFETCH_NANOS = Duration.ofMillis(100).toNanos();
    private static final int MAX_PREFETCH = 256;

    private final Deque<Long> recentEnds = new ArrayDeque<>();
    private final Backlog withoutKeys = new Backlog();
    private final Backlog withKeys = new Backlog();
    private boolean isOffered;
    private int capacity;
    private int concurrency;
    private int concurrencyPerKey = 1;
    private int claiming;

    /** That of the latest claim. */
    private Backlog source = withKeys;

    private static final class Backlog {

        private boolean mayExist;
        private boolean hasGrownDuringClaim;

        void grew() {
            mayExist = true;
            hasGrownDuringClaim = true;
        }
    }

    /** @param offers one for each connected instance that has the method. Of different limits, the lowest applies */
    void setOffers(List<MethodOffer> offers) {
        isOffered = !offers.isEmpty();
        capacity = (int) Math.min(
                TriggerDispatcher.MAX_CLAIMED / 2,
                offers.stream().mapToLong(MethodOffer::capacity).sum());
        if (isOffered) {
            concurrency = offers.stream()
                    .mapToInt(MethodOffer::concurrency)
                    .filter(limit -> limit > 0)
                    .min()
                    .orElse(0);
            concurrencyPerKey = offers.stream()
                    .mapToInt(offer -> Math.max(1, offer.concurrencyPerKey()))
                    .min()
                    .orElseThrow();
        }
    }

    boolean isOffered() {
        return isOffered;
    }

    /** The limit for all replicas together; 0 for none. */
    int concurrency() {
        return concurrency;
    }

    int concurrencyPerKey() {
        return concurrencyPerKey;
    }

    int capacity() {
        return capacity;
    }

    /** How many triggers the claim in progress may bring. */
    int claiming() {
        return claiming;
    }

    /** Whether jobs may be waiting in the store. */
    boolean hasBacklog() {
        return withoutKeys.mayExist || withKeys.mayExist;
    }

    void backlogGrew() {
        withoutKeys.grew();
    }

    /** A task with a concurrency key was parked, or a key has become free. */
    void keysChanged() {
        withKeys.grew();
    }

    /** Tasks with and without a concurrency key take turns, so that neither kind delays the other. */
    void claimBegan(int limit) {
        boolean isTurnOfKeys = !withoutKeys.mayExist || !claimsByKey();
        source = withKeys.mayExist && isTurnOfKeys ? withKeys : withoutKeys;
        source.hasGrownDuringClaim = false;
        claiming = limit;
    }

    /** Whether the latest claim is for the tasks with a concurrency key. */
    boolean claimsByKey() {
        return source.equals(withKeys);
    }

    void claimEnded(int count) {
        source.mayExist = source.hasGrownDuringClaim || count == claiming;
        claiming = 0;
    }

    /** A trigger that was handed back is no sign of short runs. If it widened the window, it would be claimed again at once. */
    void runEnded(TriggerOutcome outcome, long nanoTime) {
        if (outcome.kind() == TriggerOutcome.Kind.RETURNED) {
            return;
        }
        recentEnds.addLast(nanoTime);
        if (recentEnds.size() > MAX_PREFETCH) {
            recentEnds.removeFirst();
        }
    }

    /** How many triggers may be here at a time, apart from the limit for all replicas. */
    int window(long nanoTime) {
        while (!recentEnds.isEmpty() && Math.abs(nanoTime - recentEnds.getFirst()) > PREFETCH_NANOS) {
            recentEnds.removeFirst();
        }
        return capacity == 0 ? 0 : capacity + recentEnds.size();
    }
}
