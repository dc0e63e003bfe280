package dev.inlay.internal.component;

import java.util.List;

/** The components of one application, validated but not connected. {@link ComponentRegistry} starts them. Immutable. */
public final class ValidatedComponents {

    private final ManagedComponentFactory componentFactory;
    private final List<ComponentDefinition> definitions;

    ValidatedComponents(ManagedComponentFactory maker, List<ComponentDefinition> definitions) {
        this.componentFactory = maker;
        this.definitions = definitions;
    }

    ManagedComponentFactory componentFactory() {
        return componentFactory;
    }

    List<ComponentDefinition> definitions() {
        return definitions;
    }
}
