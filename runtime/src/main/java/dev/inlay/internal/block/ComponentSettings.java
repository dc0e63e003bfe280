package dev.inlay.internal.block;

import dev.inlay.component.ComponentContext;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a building block reads from the metadata of its components, read once for each component instead of for each call. A
 * component that was reloaded has a new context, so its metadata are read again. Thread-safe.
 *
 * @param <S> the settings of one component
 */
public final class ComponentSettings<S> {

    private record Entry<S>(ComponentContext component, S settings) {}

    private final Map<String, Entry<S>> entries = new ConcurrentHashMap<>();
    private final Function<ComponentContext, S> reader;

    public ComponentSettings(Function<ComponentContext, S> reader) {
        this.reader = reader;
    }

    public S of(ComponentContext component) {
        @Nullable Entry<S> known = entries.get(component.name());
        if (known == null || known.component() != component) {
            known = new Entry<>(component, reader.apply(component));
            entries.put(component.name(), known);
        }
        return known.settings();
    }
}
