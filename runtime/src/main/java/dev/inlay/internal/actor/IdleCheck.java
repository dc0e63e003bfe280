package dev.inlay.internal.actor;

import dev.inlay.internal.concurrent.Alarm;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Deactivates idle actors. One timer serves all actors, and runs when the first of them may be idle. Thread-safe. */
final class IdleCheck {

    /** Actors that become idle shortly after each other are deactivated together. */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(200);

    private final Collection<ActiveActor> actors;
    private final Deactivations deactivations;
    private final TimeSource time;
    private final Alarm alarm;

    /** @param actors a view of the active actors */
    IdleCheck(Collection<ActiveActor> actors, Deactivations deactivations, TimeSource time) {
        this.actors = actors;
        this.deactivations = deactivations;
        this.time = time;
        this.alarm = new Alarm(this::deactivateIdle, MIN_INTERVAL, time);
    }

    /** Checks all actors after this time, or earlier. */
    void checkIn(long nanos) {
        alarm.checkIn(nanos);
    }

    private void deactivateIdle() {
        long now = time.nanoTime();
        long next = Long.MAX_VALUE;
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
        checkIn(next);
        deactivations.begin(idle);
    }

    void close() {
        alarm.close();
    }
}
