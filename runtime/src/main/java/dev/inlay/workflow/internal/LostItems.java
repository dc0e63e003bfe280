package dev.inlay.workflow.internal;

import dev.inlay.internal.call.Quarantine;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Counts how often workers have disconnected while they had a work item. A poison item, whose code crashes its worker, would otherwise
 * crash each one that connects. It has a {@link Quarantine}. Not thread-safe.
 */
final class LostItems<K> {

    private static final Duration MEMORY = Duration.ofHours(1);
    private static final int MAX_ENTRIES = 20_000;

    private final TimeSource time;

    /** The oldest first. */
    private final Map<K, Losses> losses = new LinkedHashMap<>();

    private record Losses(int count, long lastNanos, long quarantineNanos) {}

    LostItems(TimeSource time) {
        this.time = time;
    }

    void add(K key) {
        forgetOld();
        int count = count(key) + 1;
        losses.remove(key);
        losses.put(
                key, new Losses(count, time.nanoTime(), Quarantine.after(count).toNanos()));
    }

    private void forgetOld() {
        for (Iterator<Losses> all = losses.values().iterator(); all.hasNext(); all.remove()) {
            if (time.since(all.next().lastNanos()).compareTo(MEMORY) < 0 && losses.size() < MAX_ENTRIES) {
                return;
            }
        }
    }

    int count(K key) {
        Losses known = losses.get(key);
        return known == null ? 0 : known.count();
    }

    boolean isQuarantined(K key) {
        Losses known = losses.get(key);
        return known != null && time.nanoTime() - known.lastNanos() < known.quarantineNanos();
    }

    /** The item has a reply. Returns whether it had been lost. */
    boolean remove(K key) {
        return losses.remove(key) != null;
    }
}
