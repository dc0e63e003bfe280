package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.time.TimeSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@linkplain Footprint footprints} of the active actors within a budget: evicts the least recently used actors that have
 * no call in progress. Actors with timers are evicted last, because a deactivation ends their timers. Thread-safe.
 */
public final class Eviction {

    private static final Logger LOG = LoggerFactory.getLogger(Eviction.class);

    private static final Comparator<Candidate> ORDER =
            Comparator.comparing(Candidate::hasTimers).thenComparingLong(candidate -> -candidate.unusedNanos());

    private final long budget;
    private final Collection<ActiveActor> actors;
    private final Deactivations deactivations;
    private final TimeSource time;
    private final Footprint.Totals totals = new Footprint.Totals();
    private final AtomicBoolean isEvicting = new AtomicBoolean();
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** A copy of what is compared, which changes during the sort. */
    private record Candidate(ActiveActor actor, boolean hasTimers, long unusedNanos) {}

    /**
     * @param budget in bytes
     * @param actors a view of the active actors
     */
    Eviction(long budget, Collection<ActiveActor> actors, Deactivations deactivations, TimeSource time) {
        this.budget = budget;
        this.actors = actors;
        this.deactivations = deactivations;
        this.time = time;
    }

    /** A quarter of the heap. */
    public static long defaultBudget() {
        return Runtime.getRuntime().maxMemory() / 4;
    }

    /** Counts a new actor until it is deactivated. */
    Footprint count(ActorKey actor, ActorHost host) {
        return new Footprint(actor, host.isInProcess(), totals);
    }

    /**
     * Refuses a new actor while eviction cannot keep up, because the actors are busy or their deactivation is slow.
     *
     * @throws InlayException with {@link ActorError#OVERLOADED} above twice the budget
     */
    void checkRoomFor(ActorKey actor) {
        if (totals.all() / 2 > budget) {
            // No call may be left whose end would start the eviction.
            evictIfNeeded();
            throw InlayException.of(ActorError.OVERLOADED, actor, "the active actors", 2 * budget);
        }
    }

    /** Evicts on another thread if the budget is exceeded. */
    void evictIfNeeded() {
        if (totals.staying() > budget && isEvicting.compareAndSet(false, true)) {
            time.detachedScheduler().schedule(this::evict);
        }
    }

    private void evict() {
        try {
            deactivations.begin(closeLeastRecentlyUsed());
        } finally {
            isEvicting.set(false);
        }
        if (hasWarned.compareAndSet(false, true)) {
            LOG.warn(
                    "The active actors hold more than {} bytes, so the least recently used ones are deactivated before their idle"
                            + " timeout (cure: raise the heap with -Xmx, or add instances). This is logged once",
                    budget);
        }
    }

    private List<ActiveActor> closeLeastRecentlyUsed() {
        long now = time.nanoTime();
        List<Candidate> candidates = actors.stream()
                .filter(actor -> !actor.isEnding() && !actor.hasTurns())
                .map(actor -> new Candidate(actor, actor.hasTimers(), actor.unusedFor(now)))
                .sorted(ORDER)
                .toList();
        // An eighth more than needed, so that not each new actor causes a sort of all.
        long excess = totals.staying() - (budget - budget / 8);
        List<ActiveActor> closed = new ArrayList<>();
        for (int i = 0; i < candidates.size() && excess > 0; i++) {
            ActiveActor actor = candidates.get(i).actor();
            if (actor.calls().closeIfUnused()) {
                closed.add(actor);
                excess -= actor.footprint().bytes();
            }
        }
        return closed;
    }
}
