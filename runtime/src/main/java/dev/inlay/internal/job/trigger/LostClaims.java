package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the triggers that the database has given to this replica without its knowledge, because a reply was lost. While no other claim
 * is under way, those are the ones that the replica knows neither before nor after it has read its claims.
 *
 * <p>A search belongs to the thread of the {@link TriggerLoop}; suspicions and transits can be reported on any.
 */
final class LostClaims {

    /** A claim whose reply was lost can be committed after the search for it. */
    private static final Duration SEARCH_INTERVAL = Duration.ofMinutes(1);

    private final TimeSource time;
    private final Set<Transit> inTransit = ConcurrentHashMap.newKeySet();
    private final Set<Claim> known = new HashSet<>();
    private volatile boolean isSuspected;
    private boolean isSearching;
    private long searchedAt;

    /**
     * A claimed trigger that the dispatcher does not have, because it is being created or its result is being written. Compared by
     * identity: a trigger can be claimed again before the reply to its last write has arrived.
     */
    final class Transit {

        private final Trigger trigger;
        private volatile boolean wasClaimedAgain;

        private Transit(Trigger trigger) {
            this.trigger = trigger;
        }

        void end() {
            inTransit.remove(this);
            if (wasClaimedAgain) {
                suspect();
            }
        }
    }

    private record Claim(String key, long generation, int triggered, int failures) {

        static Claim of(Trigger trigger) {
            Progress progress = trigger.progress();
            return new Claim(trigger.key(), trigger.generation(), progress.triggered(), progress.failures());
        }
    }

    LostClaims(TimeSource time) {
        this.time = time;
    }

    void start() {
        searchedAt = time.nanoTime();
    }

    Transit inTransit(Trigger trigger) {
        Transit transit = new Transit(trigger);
        inTransit.add(transit);
        return transit;
    }

    /**
     * Returns the claimed triggers without those that are in transit with the same progress, as after a park. The retry of that write
     * would take them out of this replica's queue while they run. If there is no retry, a search finds them when the transit has ended.
     */
    List<Trigger> withoutTransits(List<Trigger> claimed) {
        if (claimed.isEmpty() || inTransit.isEmpty()) {
            return claimed;
        }
        Map<Claim, Trigger> settled = new LinkedHashMap<>();
        claimed.forEach(trigger -> settled.put(Claim.of(trigger), trigger));
        for (Transit transit : inTransit) {
            if (settled.remove(Claim.of(transit.trigger)) != null) {
                transit.wasClaimedAgain = true;
                // It may have ended on another thread without seeing the mark.
                if (!inTransit.contains(transit)) {
                    suspect();
                }
            }
        }
        return List.copyOf(settled.values());
    }

    void suspect() {
        isSuspected = true;
    }

    /** Suspects a loss if the database may have executed the call that failed. */
    void check(Throwable error) {
        if (error instanceof StoreException failure && failure.mayBeDone()) {
            suspect();
        }
    }

    boolean isSearchDue() {
        return isSuspected || time.since(searchedAt).compareTo(SEARCH_INTERVAL) > 0;
    }

    /** Whether other claims must wait for a search. */
    boolean isUnsettled() {
        return isSearching || isSuspected;
    }

    void beginSearch(Collection<Trigger> dispatched) {
        isSuspected = false;
        isSearching = true;
        remember(dispatched);
    }

    /** Returns those of the database's claims that were lost. */
    List<Trigger> endSearch(List<Trigger> claimed, Collection<Trigger> dispatched) {
        remember(dispatched);
        List<Trigger> lost = claimed.stream()
                .filter(trigger -> !known.contains(Claim.of(trigger)))
                .toList();
        known.clear();
        isSearching = false;
        searchedAt = time.nanoTime();
        return lost;
    }

    void abortSearch() {
        known.clear();
        isSearching = false;
        suspect();
    }

    private void remember(Collection<Trigger> dispatched) {
        inTransit.forEach(transit -> known.add(Claim.of(transit.trigger)));
        dispatched.forEach(trigger -> known.add(Claim.of(trigger)));
    }
}
