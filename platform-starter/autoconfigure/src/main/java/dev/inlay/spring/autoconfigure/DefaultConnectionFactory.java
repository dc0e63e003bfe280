package dev.inlay.spring.autoconfigure;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.component.internal.ConnectionStringException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Gives a PostgreSQL component a connection string if its metadata names no server.
 *
 * @param database looks for the application's database once. An application without such a component is not searched: its connection
 *     details may depend on the runtime, as for a password from a secret store.
 */
record DefaultConnectionFactory(ComponentFactory factory, Supplier<ApplicationPostgres> database)
        implements ComponentFactory {

    static final List<String> SERVER_FIELDS = List.of("connectionString", "url", "host", "hostaddr");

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
        if (SERVER_FIELDS.stream().anyMatch(field -> context.metadata().find(field) != null)) {
            return factory.create(context);
        }
        Map<String, String> values = new HashMap<>(context.metadata().asMap());
        values.put("connectionString", database.get().connectionString());
        try {
            return factory.create(new ComponentContext(
                    context.name(),
                    context.type(),
                    context.version(),
                    ComponentMetadata.of(fields(), values),
                    context.app(),
                    context.time(),
                    context.json()));
        } catch (InvalidComponentException e) {
            // The user has written no connection string, and would look for one.
            throw e.getCause() instanceof ConnectionStringException
                    ? new InvalidComponentException(e.getMessage() + "; the connection string comes from "
                            + database.get().origin())
                    : e;
        }
    }
}
