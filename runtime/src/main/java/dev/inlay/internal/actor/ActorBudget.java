package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the bytes that the calls or the timers of actors hold. One actor can have half of the total. The last quarter is for
 * actors that have nothing yet, so that a few hot ones do not lock out all others. An empty budget accepts an entry of any size.
 * Thread-safe.
 */
final class ActorBudget {

    private final String what;
    private final long limit;
    private final AtomicLong total = new AtomicLong();
    private final Map<ActorKey, Long> byActor = new ConcurrentHashMap<>();

    /**
     * @param what what holds the bytes, for error messages
     * @param limit for all actors together, in bytes
     */
    ActorBudget(String what, long limit) {
        this.what = what;
        this.limit = limit;
    }

    /** A budget of a quarter of the heap. */
    static ActorBudget ofHeap(String what) {
        return new ActorBudget(what, Runtime.getRuntime().maxMemory() / 4);
    }

    /**
     * Reserves bytes for an actor.
     *
     * @throws InlayException with {@link ActorError#OVERLOADED} if they exceed a limit
     */
    void reserve(ActorKey actor, long bytes) {
        byActor.compute(actor, (same, own) -> {
            if (own != null && own + bytes > limit / 2) {
                throw exceeded(actor, "its " + what, limit / 2);
            }
            long allowed = own == null ? limit : limit - limit / 4;
            long before = total.getAndAdd(bytes);
            if (before > 0 && before + bytes > allowed) {
                total.addAndGet(-bytes);
                throw exceeded(actor, "the " + what + " of all actors", allowed);
            }
            return own == null ? bytes : own + bytes;
        });
    }

    private static InlayException exceeded(ActorKey actor, String holders, long limit) {
        return InlayException.of(ActorError.OVERLOADED, actor, holders, limit);
    }

    /** Returns bytes that were reserved. */
    void release(ActorKey actor, long bytes) {
        byActor.computeIfPresent(actor, (same, own) -> own == bytes ? null : own - bytes);
        total.addAndGet(-bytes);
    }

    /** Reserves bytes until the permit ends. */
    RefCountedPermit permit(ActorKey actor, long bytes) {
        reserve(actor, bytes);
        return new RefCountedPermit(() -> release(actor, bytes));
    }
}
