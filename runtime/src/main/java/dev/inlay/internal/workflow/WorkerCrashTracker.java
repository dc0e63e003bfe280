package dev.inlay.internal.workflow;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** The {@link CrashCount} of each work item that workers of SDKs have lost within the last hour. Not thread-safe. */
final class WorkerCrashTracker<K> {

    private static final Duration MEMORY = Duration.ofHours(1);
    private static final int MAX_ENTRIES = 20_000;

    private final TimeSource time;

    /** The oldest first. */
    private final Map<K, Entry> entries = new LinkedHashMap<>();

    private long losses;

    private record Entry(CrashCount count, long lastNanos) {}

    WorkerCrashTracker(TimeSource time) {
        this.time = time;
    }

    void add(K key) {
        forgetOld();
        CrashCount count = count(key).plusOne(time.now(), time.nanoTime() + losses++);
        entries.remove(key);
        entries.put(key, new Entry(count, time.nanoTime()));
    }

    private void forgetOld() {
        for (Iterator<Entry> all = entries.values().iterator(); all.hasNext(); all.remove()) {
            if (time.since(all.next().lastNanos()).compareTo(MEMORY) < 0 && entries.size() < MAX_ENTRIES) {
                return;
            }
        }
    }

    CrashCount count(K key) {
        Entry known = entries.get(key);
        return known == null ? CrashCount.NONE : known.count();
    }

    /** The item has a reply. Returns whether it had been lost. */
    boolean remove(K key) {
        return entries.remove(key) != null;
    }
}
