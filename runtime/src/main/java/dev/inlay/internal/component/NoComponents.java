package dev.inlay.internal.component;

import dev.inlay.component.Component;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds nothing. */
enum NoComponents implements ComponentLookup {
    INSTANCE;

    @Override
    public <C extends Component> @Nullable ComponentHandle<C> find(Class<C> kind, String name) {
        return null;
    }

    @Override
    public <C extends Component> List<ComponentHandle<C>> all(Class<C> kind) {
        return List.of();
    }
}
