package dev.inlay.spring.internal;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the first result of a lookup of beans. Unlike a {@code SingletonSupplier}, it holds no lock during the lookup, which could
 * deadlock with a caller that has Spring's lock for the creation of beans. Thread-safe.
 */
public final class LateLookup<T> implements Supplier<T> {

    private final Supplier<T> lookup;
    private final AtomicReference<@Nullable T> result = new AtomicReference<>();

    public LateLookup(Supplier<T> lookup) {
        this.lookup = lookup;
    }

    @Override
    public T get() {
        if (result.get() == null) {
            result.compareAndSet(null, lookup.get());
        }
        return Objects.requireNonNull(result.get());
    }
}
