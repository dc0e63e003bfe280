package dev.inlay.internal.concurrent;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A value that is created on first use, so that an application without that use does not load its classes. Thread-safe. */
public final class Lazy<T> implements Supplier<T> {

    private final Supplier<T> factory;
    private volatile @Nullable T value;

    /** @param factory must not block */
    public Lazy(Supplier<T> factory) {
        this.factory = factory;
    }

    @Override
    public T get() {
        T created = value;
        return created == null ? create() : created;
    }

    private synchronized T create() {
        T created = value;
        if (created == null) {
            created = factory.get();
            value = created;
        }
        return created;
    }

    /** Does not create the value. */
    public void ifCreated(Consumer<T> action) {
        T created = value;
        if (created != null) {
            action.accept(created);
        }
    }
}
