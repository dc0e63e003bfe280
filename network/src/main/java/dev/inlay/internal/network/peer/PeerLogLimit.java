package dev.inlay.internal.network.peer;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Allows a message at most once a minute for each peer, and for a limited number of peers. Thread-safe. */
final class PeerLogLimit {

    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int MAX_PEERS = 100;

    private final TimeSource time;
    private final Map<String, Long> logged = new LinkedHashMap<>();

    PeerLogLimit(TimeSource time) {
        this.time = time;
    }

    synchronized boolean isDue(String peer) {
        logged.values().removeIf(at -> time.since(at).compareTo(INTERVAL) >= 0);
        return logged.size() < MAX_PEERS && logged.putIfAbsent(peer, time.nanoTime()) == null;
    }
}
