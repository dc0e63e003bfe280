package dev.inlay.internal.job.model;

import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Finds what belongs to a job: by its exact name, otherwise by the longest prefix of that. Thread-safe. */
public final class JobNameTable<T> {

    private static final String ANY = "*";

    private final Map<String, T> byName = new ConcurrentHashMap<>();
    private final Map<String, T> byPrefix = new ConcurrentHashMap<>();

    public void put(String name, T value) {
        byName.put(name, value);
    }

    public void putForPrefix(String prefix, T value) {
        byPrefix.put(prefix, value);
    }

    /** A {@code *} at the end stands for any text. */
    public void putForPattern(String pattern, T value) {
        put(pattern, value);
        if (pattern.endsWith(ANY)) {
            putForPrefix(pattern.substring(0, pattern.length() - ANY.length()), value);
        }
    }

    public @Nullable T get(String name) {
        T exact = byName.get(name);
        return exact != null
                ? exact
                : byPrefix.keySet().stream()
                        .filter(name::startsWith)
                        .max(Comparator.comparingInt(String::length))
                        .map(byPrefix::get)
                        .orElse(null);
    }

    public boolean isEmpty() {
        return byName.isEmpty() && byPrefix.isEmpty();
    }
}
