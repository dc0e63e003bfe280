package dev.inlay.component.mdns.internal;

import dev.inlay.peer.PeerAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The known instances of the applications that this process calls.
 *
 * <p>Invariants: an address is removed {@link #KEEP} after its last response; addresses of other applications are
 * ignored; each application has at most {@link #MAX_INSTANCES}, so that a flood of packets cannot fill the memory.
 *
 * <p>Thread-safe. Callers pass the time.
 */
final class Instances {

    /** How long an address stays known after its last response. The same as Dapr's. */
    static final Duration KEEP = Duration.ofSeconds(60);

    /** The most addresses of one application. */
    static final int MAX_INSTANCES = 1000;

    private final Map<String, Application> applications = new ConcurrentHashMap<>();

    /** From now on, addresses of this application are stored. */
    void track(String appId, Instant now) {
        applications.computeIfAbsent(appId, id -> new Application()).requested(now);
    }

    /**
     * Stores an address.
     *
     * @return whether the application is tracked and has room for the address
     */
    boolean seen(String appId, PeerAddress address, Instant now) {
        Application known = applications.get(appId);
        return known != null && known.seen(address, now);
    }

    /** Removes an instance that has stopped or cannot be reached. */
    void remove(String appId, PeerAddress address) {
        Application known = applications.get(appId);
        if (known != null) {
            known.remove(address);
        }
    }

    /** The next instance in turn; null if none is known. */
    @Nullable PeerAddress next(String appId, Instant now) {
        Application known = applications.get(appId);
        return known == null ? null : known.next(now);
    }

    /** The applications with instances. Removes the others, unless they were called recently. */
    List<String> applicationsWithInstances(Instant now) {
        List<String> found = new ArrayList<>();
        applications.forEach((appId, known) -> {
            if (known.hasInstances(now)) {
                found.add(appId);
            } else if (known.isUnused(now)) {
                applications.remove(appId, known);
            }
        });
        return found;
    }

    /** The instances of one application. */
    private static final class Application {
        private final Map<PeerAddress, Instant> lastSeen = new LinkedHashMap<>();
        private Instant lastRequested = Instant.EPOCH;
        private int position;

        synchronized void requested(Instant now) {
            lastRequested = now;
        }

        synchronized boolean seen(PeerAddress address, Instant now) {
            if (lastSeen.size() >= MAX_INSTANCES && !lastSeen.containsKey(address)) {
                return false;
            }
            lastSeen.put(address, now);
            return true;
        }

        synchronized void remove(PeerAddress address) {
            lastSeen.remove(address);
        }

        synchronized @Nullable PeerAddress next(Instant now) {
            dropStale(now);
            if (lastSeen.isEmpty()) {
                return null;
            }
            position = (position + 1) % lastSeen.size();
            return lastSeen.keySet().stream().skip(position).findFirst().orElse(null);
        }

        synchronized boolean hasInstances(Instant now) {
            dropStale(now);
            return !lastSeen.isEmpty();
        }

        synchronized boolean isUnused(Instant now) {
            return lastSeen.isEmpty() && !lastRequested.plus(KEEP).isAfter(now);
        }

        private void dropStale(Instant now) {
            lastSeen.values().removeIf(heard -> !heard.plus(KEEP).isAfter(now));
        }
    }
}
