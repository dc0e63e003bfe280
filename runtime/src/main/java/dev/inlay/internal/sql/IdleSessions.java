package dev.inlay.internal.sql;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The open connections that no work is using. Thread-safe. Methods that close or test connections block, without holding the lock. */
final class IdleSessions {

    /** A connection that was unused for longer is tested first: servers and firewalls close idle ones. */
    private static final Duration TRUSTED_IDLE_TIME = Duration.ofMillis(500);

    private record Idle(Session session, long sinceNanos) {}

    private final TimeSource time;
    /** The most recently used one is first, so that the others reach their idle time. */
    private final Deque<Idle> sessions = new ArrayDeque<>();

    private int generation;
    private boolean isClosed;

    IdleSessions(TimeSource time) {
        this.time = time;
    }

    /** Changes with {@link #evictAll}. To be read before a connection is taken or opened. */
    synchronized int generation() {
        return generation;
    }

    synchronized int size() {
        return sessions.size();
    }

    /** A connection that works, if possible with this setup; null if there is none. */
    @Nullable Session take(SessionSetup setup) {
        Idle next = poll(setup);
        if (next == null) {
            return null;
        }
        if (time.since(next.sinceNanos()).compareTo(TRUSTED_IDLE_TIME) < 0
                || next.session().responds()) {
            return next.session();
        }
        next.session().close();
        // Each further test may take a second.
        evict(any -> true);
        return null;
    }

    private synchronized @Nullable Idle poll(SessionSetup setup) {
        for (var all = sessions.iterator(); all.hasNext(); ) {
            Idle each = all.next();
            if (each.session().setup().equals(setup)) {
                all.remove();
                return each;
            }
        }
        return sessions.poll();
    }

    /** Keeps the connection, or closes it if it is broken or of an earlier generation. */
    void release(Session session, int itsGeneration) {
        boolean isOpen = session.isOpen();
        synchronized (this) {
            if (isOpen && !isClosed && itsGeneration == generation) {
                sessions.push(new Idle(session, time.nanoTime()));
                return;
            }
        }
        session.close();
    }

    /** Closes the connections of a generation: the idle ones now, the others at their release. */
    void evictAll(int failedGeneration) {
        synchronized (this) {
            if (failedGeneration != generation) {
                return;
            }
            generation++;
        }
        evict(any -> true);
    }

    void evictUnusedFor(Duration maxIdleTime) {
        evict(each -> time.since(each.sinceNanos()).compareTo(maxIdleTime) >= 0);
    }

    /** Closes all connections, also those that are released later. */
    void close() {
        synchronized (this) {
            isClosed = true;
        }
        evict(any -> true);
    }

    private void evict(Predicate<Idle> isEvicted) {
        List<Idle> evicted = new ArrayList<>();
        synchronized (this) {
            sessions.removeIf(each -> isEvicted.test(each) && evicted.add(each));
        }
        evicted.forEach(each -> each.session().close());
    }
}
