package dev.inlay.actor;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A value that belongs to no actor. */
final class InMemoryActorState<T> implements ActorState<T> {

    private @Nullable T value;

    @Override
    public Optional<T> get() {
        return Optional.ofNullable(value);
    }

    @Override
    public void set(T newValue) {
        value = Objects.requireNonNull(newValue);
    }

    @Override
    public void delete() {
        value = null;
    }
}
