package dev.inlay.spring.configuration;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.context.ApplicationEvent;

/**
 * Properties from an imported configuration store were set or removed. The {@link org.springframework.core.env.Environment} has the new
 * values already. Listeners are called one at a time for each import, on a thread that may block.
 */
public final class ConfigurationChangedEvent extends ApplicationEvent {

    private static final long serialVersionUID = 1;

    private final String store;
    private final TreeSet<String> propertyNames;

    /** @param source the object that publishes the event */
    public ConfigurationChangedEvent(Object source, String store, Set<String> propertyNames) {
        super(source);
        this.store = store;
        this.propertyNames = new TreeSet<>(propertyNames);
    }

    /** The component name of the store. */
    public String store() {
        return store;
    }

    /** The names of the properties that have changed, sorted. A source with higher precedence may hide some of them. */
    public Set<String> propertyNames() {
        return Collections.unmodifiableSet(propertyNames);
    }

    @Override
    public String toString() {
        return "ConfigurationChangedEvent[store=" + store + ", propertyNames=" + propertyNames + "]";
    }
}
