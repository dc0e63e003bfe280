package dev.inlay.spring.payload;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What each way of subscribing has got. */
final class Arrivals {

    private final Map<String, Optional<Object>> values = new ConcurrentHashMap<>();

    void add(String way, @Nullable Object value) {
        values.put(way, Optional.ofNullable(value));
    }

    /** Returns what has arrived since the last call; the text {@code (null)} stands for null. */
    Map<String, Object> take() {
        Map<String, Object> taken = new TreeMap<>();
        values.forEach((way, value) -> taken.put(way, value.orElse("(null)")));
        values.clear();
        return taken;
    }
}
