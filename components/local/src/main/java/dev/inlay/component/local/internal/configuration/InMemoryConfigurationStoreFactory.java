package dev.inlay.component.local.internal.configuration;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.configuration.ConfigurationStore;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Objects;
import java.util.Properties;

/** Creates {@code configuration.in-memory}, for tests and trials. Dapr has no such type. */
public final class InMemoryConfigurationStoreFactory implements ComponentFactory {

    @Override
    public String type() {
        return "configuration.in-memory";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(MetadataField.string("items").asSensitive());
    }

    /** A test replaces the type of a store, and cannot remove the fields of its server. */
    @Override
    public boolean acceptsUnknownFields() {
        return true;
    }

    @Override
    public ConfigurationStore create(ComponentContext context) {
        Properties items = new Properties();
        try {
            items.load(new StringReader(
                    Objects.requireNonNullElse(context.metadata().find("items"), "")));
        } catch (IOException | IllegalArgumentException e) {
            throw new InvalidComponentException(
                    "metadata field 'items' is invalid (expected: lines of key=value, as in a properties file)");
        }
        InMemoryConfigurationStore store = new InMemoryConfigurationStore();
        items.forEach((key, value) -> store.set(key.toString(), ConfigurationItem.of(value.toString())));
        return store;
    }
}
