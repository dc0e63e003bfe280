package dev.inlay.spring.autoconfigure;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds the application's database before a PostgreSQL component is created, which uses it if its metadata names no server.
 *
 * @param database looks for the application's database once. An application without such a component is not searched: its connection
 *     details may depend on the runtime, as for a password from a secret store.
 */
record DefaultConnectionFactory(ComponentFactory factory, Supplier<ApplicationPostgres> database)
        implements ComponentFactory {

    @Override
    public String type() {
        return factory.type();
    }

    @Override
    public Set<String> versions() {
        return factory.versions();
    }

    @Override
    public List<MetadataField> fields() {
        // Looks now: manifests are validated on the thread that creates the runtime, which may wait for beans.
        var unused = database.get();
        return factory.fields();
    }

    @Override
    public boolean acceptsUnknownFields() {
        return factory.acceptsUnknownFields();
    }

    @Override
    public Component create(ComponentContext context) {
        return factory.create(context);
    }
}
