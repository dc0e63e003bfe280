package dev.inlay.component.pluggable.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import java.util.Locale;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The type of a pluggable component.
 *
 * @param text the type as the manifest has it, as {@code state.acme}
 * @param category what its process serves
 * @param name the name of its socket
 */
record PluggableType(String text, Category category, String name) {

    /** The categories of components that can be pluggable. */
    enum Category {
        STATE("state", PluggableStateStore::new),
        SECRETS("secretstores", PluggableSecretStore::new),
        PUBSUB("pubsub", PluggableMessageBroker::new),
        BINDINGS("bindings", PluggableBinding::new);

        private final String text;
        private final BiFunction<ComponentContext, ComponentSocket, Component> factory;

        Category(String text, BiFunction<ComponentContext, ComponentSocket, Component> factory) {
            this.text = text;
            this.factory = factory;
        }

        Component create(ComponentContext context, ComponentSocket socket) {
            return factory.apply(context, socket);
        }
    }

    /** Null if no pluggable component can have this type. */
    static @Nullable PluggableType of(String type) {
        int dot = type.indexOf('.');
        String name = type.substring(dot + 1).strip();
        if (dot < 0 || name.isEmpty() || name.indexOf('/') >= 0 || name.indexOf('\\') >= 0 || name.indexOf('\0') >= 0) {
            return null;
        }
        String prefix = type.substring(0, dot).strip().toLowerCase(Locale.ROOT);
        for (Category category : Category.values()) {
            if (category.text.equals(prefix)) {
                return new PluggableType(type, category, name);
            }
        }
        return null;
    }
}
