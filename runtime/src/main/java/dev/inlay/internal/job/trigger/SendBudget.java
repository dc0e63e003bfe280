package dev.inlay.internal.job.trigger;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Limits the large data that all {@link SendQueue outboxes} together have loaded and their connections have not yet sent. Outboxes get
 * their turns in order. Not thread-safe.
 */
final class SendBudget {

    private final long limit;
    private final Set<SendQueue> waiting = new LinkedHashSet<>();
    private long used;

    SendBudget(long limit) {
        this.limit = limit;
    }

    /** Returns false if the outbox must wait; it is flushed when it may try again. Data of any size pass alone. */
    boolean take(SendQueue outbox, long bytes) {
        waiting.add(outbox);
        if (!first().equals(outbox) || (used > 0 && used + bytes > limit)) {
            return false;
        }
        waiting.remove(outbox);
        used += bytes;
        return true;
    }

    /** Returns bytes, or only the place of an outbox that does not wait any more. */
    void release(SendQueue outbox, long bytes) {
        waiting.remove(outbox);
        used -= bytes;
        while (!waiting.isEmpty()) {
            SendQueue next = first();
            if (!next.resume()) {
                waiting.remove(next);
            } else if (waiting.contains(next)) {
                return;
            }
        }
    }

    private SendQueue first() {
        return waiting.iterator().next();
    }
}
