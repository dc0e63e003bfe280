package dev.inlay.internal.configuration;

import dev.inlay.configuration.ConfigurationItem;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** Collects the result of one read of a store, up to a limit. Not thread-safe. */
public final class ConfigurationItems {

    /** A store reports a change of any key at this interval, since its server has no notification for some, as for a flush. */
    public static final Duration COMPARISON_INTERVAL = Duration.ofMinutes(1);

    private static final int MAX_MEBIBYTES = 16;

    /** About what the objects of an item take beside their text. */
    private static final int OVERHEAD = 128;

    private final Map<String, ConfigurationItem> items = new HashMap<>();
    private long bytes;

    /** @throws IllegalStateException if the items become too large */
    public void put(String key, ConfigurationItem item) {
        ConfigurationItem replaced = items.put(key, item);
        bytes += size(key, item) - (replaced == null ? 0 : size(key, replaced));
        if (bytes > MAX_MEBIBYTES << 20) {
            throw new IllegalStateException("the items are larger than " + MAX_MEBIBYTES
                    + " MiB (cure: name the keys, or keep other data out of the store's database)");
        }
    }

    private static long size(String key, ConfigurationItem item) {
        long size = (long) OVERHEAD
                + key.length()
                + item.value().length()
                + item.version().length();
        for (Map.Entry<String, String> entry : item.metadata().entrySet()) {
            size += OVERHEAD + entry.getKey().length() + entry.getValue().length();
        }
        return size;
    }

    /** The items so far, by key. */
    public Map<String, ConfigurationItem> asMap() {
        return Collections.unmodifiableMap(items);
    }
}
