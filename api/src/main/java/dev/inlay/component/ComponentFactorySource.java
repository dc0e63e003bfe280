package dev.inlay.component;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds factories for types that are not known in advance, such as components in separate processes. Found by
 * {@link java.util.ServiceLoader}. Used only for types that no {@link ComponentFactory} supports.
 */
public interface ComponentFactorySource {

    /**
     * Finds the factory for a type.
     *
     * @param type the type in the manifest, as {@code state.acme}
     * @return null if there is none
     */
    @Nullable ComponentFactory find(String type);

    /**
     * What is needed for this source to support a type. Used in the error message for unknown types.
     *
     * @return null if it cannot support the type
     */
    @Nullable String requirement(String type);

    /**
     * The types that this source knows in advance. Error messages name them, and no source that takes every type is asked for
     * them first.
     */
    default Set<String> types() {
        return Set.of();
    }
}
