package dev.inlay.component;

import java.util.List;
import java.util.Set;

/**
 * Creates the components of one type. Factories are found by {@link java.util.ServiceLoader} or passed to the runtime.
 * One that is passed replaces one that is found for the same type and version.
 */
public interface ComponentFactory {

    /** The type in manifests, as {@code state.redis}. */
    String type();

    /** The supported versions. The first is used if a manifest has none. */
    default Set<String> versions() {
        return Set.of("v1");
    }

    /** The metadata fields of this type. Manifests are validated against them before {@link #create} is called. */
    List<MetadataField> fields();

    /** Whether manifests may contain fields that are not in {@link #fields()}. */
    default boolean acceptsUnknownFields() {
        return false;
    }

    /**
     * Creates a component. Must not connect, start threads or open anything: that is the task of
     * {@link Component#init()}. When manifests are only validated, the component is discarded without a call of
     * {@code init} or {@code close}.
     *
     * @throws InvalidComponentException if the fields are valid on their own but not in combination
     */
    Component create(ComponentContext context);
}
