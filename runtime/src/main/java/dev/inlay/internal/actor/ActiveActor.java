package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.message.RandomIds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * An actor that is active in this instance, from its first call until it is deactivated. Small, because there can be many that are
 * idle. Thread-safe.
 */
final class ActiveActor {

    private final ActorKey key;
    private final HostedType type;
    private final CallQueue calls;
    private final Footprint footprint;
    private final String activationId = RandomIds.uuid();
    private final StateFence fence = new StateFence(activationId);
    private final AtomicBoolean isEnding = new AtomicBoolean();
    private final Sinks.Empty<Void> end = Sinks.empty();
    private volatile long lastCall;
    private volatile long expectedCall;
    private @Nullable ActorTimers timers;
    private boolean hasNoMoreTimers;
    private List<Turn> turns = List.of();
    private @Nullable RuntimeException cancellation;
    private @Nullable Limiter triggerOrder;
    private volatile CallQueue.@Nullable Call hold;
    private volatile boolean isRevoked;
    private boolean isDrained;
    private boolean isAwaited;
    private boolean isEndClaimed;

    /** @param now a monotonic time in nanoseconds */
    ActiveActor(ActorKey key, HostedType type, Footprint footprint, long now) {
        this.footprint = footprint;
        this.key = key;
        this.type = type;
        this.calls = new CallQueue(type.settings().maxCallDepth());
        this.lastCall = now;
        this.expectedCall = now;
    }

    ActorKey key() {
        return key;
    }

    ActorType settings() {
        return type.settings();
    }

    ActorHost host() {
        return type.host();
    }

    CallQueue calls() {
        return calls;
    }

    /** Identifies this activation; the next one of the same actor has another id. */
    String activationId() {
        return activationId;
    }

    StateFence fence() {
        return fence;
    }

    Footprint footprint() {
        return footprint;
    }

    void called(long now) {
        lastCall = now;
    }

    void expectCallAt(long nanoTime) {
        expectedCall = nanoTime;
    }

    /** The nanoseconds since the end of the last call. */
    long unusedFor(long now) {
        return now - lastCall;
    }

    /** In how many nanoseconds the actor is idle; not positive if it is. */
    long idleIn(long now) {
        return settings().idleTimeout().toNanos() - Math.min(unusedFor(now), now - expectedCall);
    }

    /** The timers; null if the actor never had one. */
    synchronized @Nullable ActorTimers timers() {
        return timers;
    }

    boolean hasTimers() {
        ActorTimers own = timers();
        return own != null && !own.list().isEmpty();
    }

    synchronized ActorTimers timers(Supplier<ActorTimers> factory) {
        if (timers == null) {
            timers = factory.get();
            if (hasNoMoreTimers) {
                timers.close();
            }
        }
        return timers;
    }

    /** Ends the timers, and those that calls in progress may still create. */
    synchronized void closeTimers() {
        hasNoMoreTimers = true;
        if (timers != null) {
            timers.close();
        }
    }

    /** Whether the caller has to deactivate the actor. True for one caller only. */
    boolean beginDeactivation() {
        boolean isFirst = isEnding.compareAndSet(false, true);
        if (isFirst) {
            footprint.ending();
        }
        return isFirst;
    }

    boolean isEnding() {
        return isEnding.get();
    }

    /** The last call of an ending actor is over. Returns whether a new call waits for its end. */
    synchronized boolean drained() {
        isDrained = true;
        return isAwaited;
    }

    /** A new call waits for the end. Returns whether the last call is over. */
    synchronized boolean awaited() {
        isAwaited = true;
        return isDrained;
    }

    /** Whether the caller has to tell the application of the end. True for one caller only. */
    synchronized boolean claimEnd() {
        boolean isFirst = !isEndClaimed;
        isEndClaimed = true;
        return isFirst;
    }

    /** Adds a running turn. Returns why it must not run; null if it may. */
    synchronized @Nullable RuntimeException begin(Turn turn) {
        if (cancellation == null) {
            if (turns.isEmpty()) {
                turns = new ArrayList<>(1);
            }
            turns.add(turn);
        }
        return cancellation;
    }

    /** Removes a turn that {@link #begin} has added. */
    synchronized void end(Turn turn) {
        turns.remove(turn);
        if (turns.isEmpty()) {
            turns = List.of();
        }
    }

    /** The running turn with this id; null if there is none. */
    synchronized @Nullable Turn turn(String id) {
        for (Turn turn : turns) {
            if (turn.id().equals(id)) {
                return turn;
            }
        }
        return null;
    }

    /** The running turn; null if there is none, or several. */
    synchronized @Nullable Turn onlyTurn() {
        return turns.size() == 1 ? turns.get(0) : null;
    }

    synchronized boolean hasTurns() {
        return !turns.isEmpty();
    }

    /** Gives up the turns in progress, and those that are about to begin. The deactivation must have begun. */
    void cancelCalls(RuntimeException reason) {
        List<Turn> cancelled;
        synchronized (this) {
            cancellation = reason;
            cancelled = List.copyOf(turns);
        }
        cancelled.forEach(turn -> turn.giveUp(reason));
    }

    /** A turn was given up, so this activation must not save any more. */
    void revoke() {
        isRevoked = true;
    }

    boolean isRevoked() {
        return isRevoked;
    }

    /** Lets no turn begin before a turn of an earlier activation has ended. Must precede the first call. */
    void holdUntil(Mono<Void> earlierTurn) {
        hold = calls.enter(null, false);
        earlierTurn.subscribe(null, null, this::releaseHold);
    }

    boolean isHeld() {
        return hold != null;
    }

    void releaseHold() {
        CallQueue.Call held = hold;
        if (held != null) {
            hold = null;
            held.end();
        }
    }

    /** Orders the reminders and timers that are due. */
    synchronized Limiter triggerOrder(Supplier<Limiter> factory) {
        if (triggerOrder == null) {
            triggerOrder = factory.get();
        }
        return triggerOrder;
    }

    /** Completes when the actor is deactivated. */
    Mono<Void> end() {
        return end.asMono();
    }

    void ended() {
        footprint.ended();
        end.tryEmitEmpty();
    }
}
