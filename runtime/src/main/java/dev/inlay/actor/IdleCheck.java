package dev.inlay.actor;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import reactor.core.Disposable;
import reactor.core.Disposables;

/** Deactivates idle actors. One timer serves all actors, and runs when the first of them may be idle. Thread-safe. */
final class IdleCheck {

    /** Actors that become idle shortly after each other are deactivated together. */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(200);

    private static final long NEVER = Long.MAX_VALUE;

    private final Collection<ActiveActor> actors;
    private final Deactivations deactivations;
    private final TimeSource time;
    private final long origin;
    private final Disposable.Swap timer = Disposables.swap();

    /** When actors are checked next, as a time in nanoseconds since {@link #origin}. */
    private long nextCheck = NEVER;

    /** @param actors a view of the active actors */
    IdleCheck(Collection<ActiveActor> actors, Deactivations deactivations, TimeSource time) {
        this.actors = actors;
        this.deactivations = deactivations;
        this.time = time;
        this.origin = time.nanoTime();
    }

    /** Checks all actors after this time, or earlier. */
    synchronized void checkIn(long nanos) {
        long delay = Math.max(nanos, MIN_INTERVAL.toNanos());
        long due = time.nanoTime() - origin + delay;
        if (due < nextCheck) {
            nextCheck = due;
            timer.update(time.detachedScheduler().schedule(this::deactivateIdle, delay, TimeUnit.NANOSECONDS));
        }
    }

    private void deactivateIdle() {
        synchronized (this) {
            nextCheck = NEVER;
        }
        long now = time.nanoTime();
        long next = NEVER;
        List<ActiveActor> idle = new ArrayList<>();
        for (ActiveActor actor : actors) {
            if (actor.isEnding()) {
                continue;
            }
            long remaining = actor.idleIn(now);
            if (remaining <= 0 && actor.calls().closeIfUnused()) {
                idle.add(actor);
            } else {
                // One with a call in progress becomes idle only a whole timeout after it.
                next = Math.min(
                        next,
                        remaining > 0
                                ? remaining
                                : actor.settings().idleTimeout().toNanos());
            }
        }
        if (next != NEVER) {
            checkIn(next);
        }
        deactivations.begin(idle);
    }

    void close() {
        timer.dispose();
    }
}
