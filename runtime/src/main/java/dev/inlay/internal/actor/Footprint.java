package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** An estimate of the heap that one active actor holds, in bytes. Thread-safe. */
final class Footprint {

    /** What the runtime holds for an actor of another process, beside its id. */
    static final int OUT_OF_PROCESS = 640;

    /** The same with the object of an actor and its proxy. */
    static final int IN_PROCESS = 2048;

    /** An actor of this process holds a value as JSON and as objects, which are larger. */
    static final int STATE_FACTOR = 3;

    private final Totals totals;
    private final boolean holdsState;
    private long bytes;
    private @Nullable Map<String, Integer> valueLengths;
    private boolean isEnding;
    private boolean hasEnded;

    /** The sums of all footprints of an instance. */
    static final class Totals {

        private final AtomicLong all = new AtomicLong();
        private final AtomicLong staying = new AtomicLong();

        long all() {
            return all.get();
        }

        /** Without the actors that are being deactivated. */
        long staying() {
            return staying.get();
        }
    }

    Footprint(ActorKey actor, boolean isInProcess, Totals totals) {
        this.totals = totals;
        this.holdsState = isInProcess;
        grow((long) (isInProcess ? IN_PROCESS : OUT_OF_PROCESS) + actor.id().length());
    }

    synchronized long bytes() {
        return bytes;
    }

    /** The actor has read or saved a value of this length; 0 if it has deleted the value. */
    synchronized void valueHas(String name, int length) {
        if (!holdsState || hasEnded) {
            return;
        }
        if (valueLengths == null) {
            valueLengths = new HashMap<>(2);
        }
        Integer before = length == 0 ? valueLengths.remove(name) : valueLengths.put(name, length);
        grow((long) STATE_FACTOR * (length - (before == null ? 0 : before)));
    }

    private synchronized void grow(long change) {
        bytes += change;
        totals.all.addAndGet(change);
        if (!isEnding) {
            totals.staying.addAndGet(change);
        }
    }

    /** The deactivation has begun. Is called once. */
    synchronized void ending() {
        isEnding = true;
        totals.staying.addAndGet(-bytes);
    }

    /** The deactivation is over. Is called once, after {@link #ending}. */
    synchronized void ended() {
        hasEnded = true;
        grow(-bytes);
    }
}
