package dev.inlay.spring.internal.outbox;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The keys of the last events that this instance has committed, which may still be in the table. Thread-safe. */
public final class RecentKeys {

    /** The id of a workflow has at most 256 characters. */
    private static final int MAX_KEYS = 1_000;

    private static final Duration MEMORY = Duration.ofSeconds(5);

    /** With the times of their commits, the oldest first. */
    private final Map<String, Long> keys = new LinkedHashMap<>();

    private final TimeSource time;

    /** The time of the commit whose key was evicted last. */
    private @Nullable Long evicted;

    public RecentKeys(TimeSource time) {
        this.time = time;
    }

    public synchronized void add(String key) {
        keys.remove(key);
        keys.put(key, time.nanoTime());
        if (keys.size() > MAX_KEYS) {
            evicted = keys.remove(keys.keySet().iterator().next());
        }
    }

    public synchronized boolean has(String key) {
        return isRecent(keys.get(key));
    }

    /** Whether {@link #has} may miss a key, because there were too many. */
    public synchronized boolean isIncomplete() {
        return isRecent(evicted);
    }

    private boolean isRecent(@Nullable Long committed) {
        return committed != null && time.since(committed).compareTo(MEMORY) < 0;
    }
}
