package dev.inlay.controlplane.placement;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Excludes hosts that repeatedly miss the acknowledgement timeout, with exponential back-off. The first miss has no consequence. From
 * the second consecutive miss on, the host is left out of the rounds for a time that doubles with each miss. Not thread-safe.
 */
final class SlowHostBackoff {

    private static final int MAX_DOUBLINGS = 5;

    private final long timeout;
    private final Map<String, Delay> delays = new HashMap<>();

    private record Delay(int count, long excludedUntil) {}

    /** @param timeout the time that a single delay costs */
    SlowHostBackoff(Duration timeout) {
        this.timeout = timeout.toNanos();
    }

    /** Records that a host was late. Returns for how long it is left out. */
    Duration recordDelay(String host, long now) {
        delays.values().removeIf(delay -> now - delay.excludedUntil > timeout << MAX_DOUBLINGS);
        int count = delays.containsKey(host) ? delays.get(host).count + 1 : 1;
        long exclusion = count == 1 ? 0 : timeout << Math.min(count - 1, MAX_DOUBLINGS);
        delays.put(host, new Delay(count, now + exclusion));
        return Duration.ofNanos(exclusion);
    }

    /** Records that a host has answered all orders of a round in time. */
    void recordSuccess(String host) {
        delays.remove(host);
    }

    /** The time until which a host is left out; in the past for most hosts. */
    long excludedUntil(String host) {
        Delay delay = delays.get(host);
        return delay == null ? 0 : delay.excludedUntil;
    }
}
