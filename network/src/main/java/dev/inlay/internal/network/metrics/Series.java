package dev.inlay.internal.network.metrics;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the series of a meter by the label values as its callers give them, which saves rewriting and limiting them for each
 * measurement. Thread-safe.
 */
final class Series<T> {

    /** In characters, for all values of a series together. Callers can choose some values. */
    private static final int MAX_LENGTH = 256;

    private final Map<Key, T> known = new ConcurrentHashMap<>();
    private final int maxSize;
    private final Function<String[], T> find;

    /** @param find must always return the same series for the same values */
    Series(int maxSize, Function<String[], T> find) {
        this.maxSize = maxSize;
        this.find = find;
    }

    /** @param values must not change */
    T of(String[] values) {
        Key key = new Key(values);
        T series = known.get(key);
        if (series == null) {
            series = find.apply(values);
            if (known.size() < maxSize
                    && Stream.of(values).mapToLong(String::length).sum() <= MAX_LENGTH) {
                known.put(key, series);
            }
        }
        return series;
    }

    /** Loops of its own, because those of {@link java.util.Arrays} make a virtual call for each value. */
    private static final class Key {

        private final String[] values;

        Key(String[] values) {
            this.values = values;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            if (!(other instanceof Key key) || key.values.length != values.length) {
                return false;
            }
            for (int i = 0; i < values.length; i++) {
                if (!values[i].equals(key.values[i])) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public int hashCode() {
            int hash = 0;
            for (String value : values) {
                hash = 31 * hash + value.hashCode();
            }
            return hash;
        }
    }
}
