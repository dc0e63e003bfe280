package dev.inlay.controlplane.dashboard.cluster;

import dev.inlay.dashboard.internal.viewer.ViewerSecrets;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.scheduler.Schedulers;

/** Who has signed in. A session that is not used ends. Thread-safe. */
final class ViewerSessions {

    private static final Duration MAX_IDLE = Duration.ofHours(1);

    /** Whoever signs in when there are more makes the one leave who has not been seen for longest. */
    private static final int MAX_SESSIONS = 100;

    private final TimeSource time;

    /** By the hash of the cookie or token, the one used last at the end. */
    private final Map<String, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    /** @param formToken a secret for the forms of this session */
    record Session(ClusterReader reader, String formToken) {}

    private record Entry(Session session, long usedAt) {}

    ViewerSessions(TimeSource time) {
        this.time = time;
    }

    /** The session of a cookie or token; null if there is none. */
    synchronized @Nullable Session find(String secret) {
        Entry entry = entries.computeIfPresent(
                ViewerSecrets.hash(secret), (id, known) -> new Entry(known.session(), time.nanoTime()));
        return entry == null ? null : entry.session();
    }

    /** Adds a session. Returns the one that counts: of two that begin at the same time, the first. */
    synchronized Session add(String secret, Session session) {
        Entry earlier = entries.putIfAbsent(ViewerSecrets.hash(secret), new Entry(session, time.nanoTime()));
        if (earlier != null) {
            close(session);
            return earlier.session();
        }
        Iterator<Entry> leastRecent = entries.values().iterator();
        while (leastRecent.hasNext()) {
            Entry entry = leastRecent.next();
            if (entries.size() <= MAX_SESSIONS && time.since(entry.usedAt()).compareTo(MAX_IDLE) < 0) {
                break;
            }
            leastRecent.remove();
            close(entry.session());
        }
        return session;
    }

    synchronized void remove(String secret) {
        Entry entry = entries.remove(ViewerSecrets.hash(secret));
        if (entry != null) {
            close(entry.session());
        }
    }

    /** Can take some time. */
    private static void close(Session session) {
        Schedulers.boundedElastic().schedule(session.reader()::close);
    }
}
