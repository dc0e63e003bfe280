package dev.inlay.component.mdns.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The app ids seen on the network during the last two minutes, for the error message of a call to an unknown
 * application. At most {@link #MAX_APP_IDS}.
 *
 * <p>Thread-safe. Callers pass the time.
 */
final class RecentAppIds {

    static final int MAX_APP_IDS = 100;

    private static final Duration KEEP = Duration.ofMinutes(2);

    private final Map<String, Instant> lastSeen = new TreeMap<>();

    synchronized void seen(String appId, Instant now) {
        if (lastSeen.size() < MAX_APP_IDS || lastSeen.containsKey(appId)) {
            lastSeen.put(appId, now);
        }
    }

    /** Removes an application after one of its instances has stopped. Others add it again with their next response. */
    synchronized void remove(String appId) {
        lastSeen.remove(appId);
    }

    synchronized List<String> list(Instant now) {
        lastSeen.values().removeIf(heard -> !heard.plus(KEEP).isAfter(now));
        return List.copyOf(lastSeen.keySet());
    }
}
