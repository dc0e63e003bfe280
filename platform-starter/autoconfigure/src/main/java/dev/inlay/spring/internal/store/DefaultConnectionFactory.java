package dev.inlay.spring.internal.store;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.sql.ApplicationConnections;
import dev.inlay.spring.internal.LateLookup;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Finds the application's database before a PostgreSQL or MySQL component is created, which uses it if its metadata names no server.
 *
 * @param database looks for the application's database once. An application without such a component is not searched: its connection
 *     details may depend on the runtime, as for a password from a secret store.
 */
public record DefaultConnectionFactory(ComponentFactory factory, Supplier<ApplicationConnections> database)
        implements ComponentFactory {

    private static final List<String> SCHEMA_OWNERS = List.of(
            "org.springframework.boot.autoconfigure.flyway.FlywayMigrationInitializer",
            "org.springframework.boot.flyway.autoconfigure.FlywayMigrationInitializer",
            "liquibase.integration.spring.SpringLiquibase",
            "org.springframework.boot.sql.init.AbstractScriptDatabaseInitializer");

    /** @param factory the name of a class with a constructor for the database */
    public static ComponentFactory of(
            String factory, @Nullable ClassLoader classes, Supplier<ApplicationConnections> database) {
        Class<?> type = ClassUtils.resolveClassName(factory, classes);
        Supplier<ApplicationConnections> once = new LateLookup<>(database);
        try {
            return new DefaultConnectionFactory(
                    (ComponentFactory) BeanUtils.instantiateClass(type.getDeclaredConstructor(Supplier.class), once),
                    once);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(
                    "the module of " + type.getSimpleName() + " is older than the starter (expected: the same version)",
                    e);
        }
    }

    /** A state store starts with the runtime, and the application's migrations may be the only ones that have the right to create its tables. */
    static void awaitMigrations(ApplicationContext context) {
        SCHEMA_OWNERS.forEach(owner -> ApplicationPostgres.beansOfType(context, owner));
    }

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
