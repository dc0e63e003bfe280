package dev.inlay.internal.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.MonoSink;

/** Tracks which description of this instance the member list has, and completes those who wait for the current one. Not thread-safe. */
final class PublishedDescription {

    /** @param isForAll whether all members must know the description, not only the database */
    record Waiter(MonoSink<Void> sink, boolean isForAll) {}

    private final List<Waiter> waiters = new ArrayList<>();

    /** Null if it is not known what the database has. */
    private @Nullable String stored;

    /** The first version of the list that was seen with it; 0 until then. */
    private long storedSince;

    boolean isStored(String description) {
        return description.equals(stored);
    }

    void stored(String description) {
        stored = description;
        storedSince = 0;
    }

    /** Has the next round write the description again. */
    void invalidate() {
        stored = null;
    }

    /** Compares it with the description in a version of the list. Returns false if it must be written again. */
    boolean confirm(String listed, long version) {
        if (!isStored(listed)) {
            // A write that had timed out has arrived late, or a failover has lost one.
            invalidate();
            return false;
        }
        if (storedSince == 0) {
            storedSince = version;
        }
        return true;
    }

    void add(Waiter waiter) {
        waiters.add(waiter);
    }

    void remove(Waiter waiter) {
        waiters.remove(waiter);
    }

    boolean hasWaiters() {
        return !waiters.isEmpty();
    }

    /** Completes the waiters for whom this list has published the current description. */
    void releaseWaiters(String current, MemberList list) {
        if (storedSince != 0 && isStored(current)) {
            boolean isKnownToAll = list.isKnownToAll(storedSince);
            release(waiter -> isKnownToAll || !waiter.isForAll());
        }
    }

    void releaseAllWaiters() {
        release(waiter -> true);
    }

    private void release(Predicate<Waiter> isDue) {
        List<Waiter> due = waiters.stream().filter(isDue).toList();
        waiters.removeAll(due);
        due.forEach(waiter -> waiter.sink().success());
    }
}
