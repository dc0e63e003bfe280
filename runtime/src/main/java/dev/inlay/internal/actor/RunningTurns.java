package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.telemetry.ActorListener;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * The turns that the application has not finished, including those that were given up and have outlasted their activation.
 * Reports those that are stuck. Thread-safe.
 */
final class RunningTurns {

    private static final Logger LOG = LoggerFactory.getLogger(RunningTurns.class);

    /** After how long a turn is reported as stuck. */
    static final Duration STUCK_AFTER = Duration.ofSeconds(30);

    private static final Duration MIN_CHECK_INTERVAL = Duration.ofSeconds(1);

    /** An outage of a database makes thousands of turns stuck at once. */
    private static final int MAX_LOGGED_PER_CHECK = 10;

    private final ActorListener listener;
    private final TimeSource time;
    private final String idPrefix = RandomIds.uuid().substring(0, 13) + "-";
    private final AtomicLong lastId = new AtomicLong();
    private final Map<Turn, Entry> turns = new ConcurrentHashMap<>();
    private final Map<ActorKey, Hold> holds = new ConcurrentHashMap<>();
    private final AtomicBoolean isCheckScheduled = new AtomicBoolean();
    private final Disposable.Swap check = Disposables.swap();

    /** @param start a monotonic time in nanoseconds */
    private record Entry(long start, boolean isStuck, boolean isLogged) {}

    /** The turns of one actor that were given up. Changed only within the operations of {@link #holds}. */
    private record Hold(Set<Turn> turns, Sinks.Empty<Void> end) {}

    RunningTurns(ActorListener listener, TimeSource time) {
        this.listener = listener;
        this.time = time;
    }

    /** An id that no other turn has, in any instance. */
    String nextId() {
        return idPrefix + lastId.incrementAndGet();
    }

    void add(Turn turn) {
        turns.put(turn, new Entry(time.nanoTime(), false, false));
        checkIn(STUCK_AFTER.toNanos());
    }

    /** The activity of a workflow may take as long as it likes, and no call waits for it. */
    private static boolean canBeStuck(Turn turn) {
        String type = turn.actor().key().type();
        return !(InternalActorTypes.contains(type) && type.endsWith(".activity"));
    }

    /** The application has finished a turn, or was interrupted. */
    void remove(Turn turn) {
        Entry entry = turns.remove(turn);
        if (entry != null && entry.isStuck()) {
            listener.stuckTurnsChanged(turn.actor().key().type(), -1);
            if (entry.isLogged()) {
                LOG.info(
                        "The stuck turn '{}' of actor '{}' has ended after {} s",
                        turn.name(),
                        turn.actor().key(),
                        time.since(entry.start()).toSeconds());
            }
        }
        release(turn);
    }

    /** Logs why a turn was given up; its caller may be gone. */
    void aborted(Turn turn, Throwable reason) {
        LOG.warn(
                "The turn '{}' of actor '{}' was given up, and the actor is deactivated: {}",
                turn.name(),
                turn.actor().key(),
                ErrorMessages.of(reason));
    }

    /** Makes the next activations of the actor wait until the application has finished a turn that was given up. */
    void holdActor(Turn turn) {
        holds.compute(turn.actor().key(), (same, present) -> {
            Hold hold = present == null ? new Hold(new HashSet<>(), Sinks.empty()) : present;
            hold.turns().add(turn);
            return hold;
        });
        if (!turns.containsKey(turn)) {
            release(turn);
        }
    }

    private void release(Turn turn) {
        ActorKey actor = turn.actor().key();
        Hold hold = holds.get(actor);
        if (hold != null
                && holds.computeIfPresent(actor, (same, present) -> {
                            present.turns().remove(turn);
                            return present.turns().isEmpty() ? null : present;
                        })
                        == null) {
            hold.end().tryEmitEmpty();
        }
    }

    /** Completes when the application has finished the turns of an actor that were given up; null if there are none. */
    @Nullable Mono<Void> holdOn(ActorKey actor) {
        Hold hold = holds.get(actor);
        return hold == null ? null : hold.end().asMono();
    }

    /** One timer for all turns, which runs when the first of them may be stuck. */
    private void checkIn(long nanos) {
        if (!isCheckScheduled.get() && isCheckScheduled.compareAndSet(false, true)) {
            long delay = Math.max(nanos, MIN_CHECK_INTERVAL.toNanos());
            check.update(time.detachedScheduler().schedule(this::reportStuck, delay, TimeUnit.NANOSECONDS));
        }
    }

    private void reportStuck() {
        long now = time.nanoTime();
        long next = Long.MAX_VALUE;
        int found = 0;
        for (Map.Entry<Turn, Entry> turn : turns.entrySet()) {
            Entry entry = turn.getValue();
            long remaining = STUCK_AFTER.toNanos() - (now - entry.start());
            if (remaining > 0) {
                next = Math.min(next, remaining);
            } else if (!entry.isStuck() && report(turn.getKey(), entry, found < MAX_LOGGED_PER_CHECK)) {
                found++;
            }
        }
        if (found > MAX_LOGGED_PER_CHECK) {
            LOG.warn("{} more turns of actors are stuck", found - MAX_LOGGED_PER_CHECK);
        }
        isCheckScheduled.set(false);
        // A turn that began during the check has relied on it.
        if (next != Long.MAX_VALUE || turns.values().stream().anyMatch(entry -> !entry.isStuck())) {
            checkIn(Math.min(next, STUCK_AFTER.toNanos()));
        }
    }

    private boolean report(Turn turn, Entry entry, boolean isLogged) {
        if (!canBeStuck(turn) || !turns.replace(turn, entry, new Entry(entry.start(), true, isLogged))) {
            return false;
        }
        listener.stuckTurnsChanged(turn.actor().key().type(), 1);
        if (isLogged) {
            LOG.warn(
                    "The turn '{}' of actor '{}' is stuck: it has run for {} s, and other calls of the actor wait for it"
                            + " (cure: look for what the method waits for, such as an actor that calls this one; set a"
                            + " call timeout)",
                    turn.name(),
                    turn.actor().key(),
                    time.since(entry.start()).toSeconds());
        }
        return true;
    }

    /** The turns that are stuck, the oldest first. */
    List<StuckTurn> stuck() {
        List<StuckTurn> stuck = new ArrayList<>();
        turns.forEach((turn, entry) -> {
            if (entry.isStuck()) {
                stuck.add(new StuckTurn(turn.actor().key(), turn.name(), time.since(entry.start())));
            }
        });
        stuck.sort(Comparator.comparing(StuckTurn::duration).reversed());
        return stuck;
    }

    /** Stops the checks, and interrupts what the application has not finished. */
    void close() {
        check.dispose();
        turns.keySet().forEach(turn -> {
            turn.giveUp(InlayException.of(ActorError.RUNTIME_CLOSED));
            turn.cancel();
        });
    }
}
