package dev.inlay.spring.autoconfigure;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.MetadataField;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Gives a PostgreSQL component a connection string if its metadata names no server. */
record DefaultConnectionFactory(ComponentFactory factory, Supplier<String> connectionString)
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
        return factory.fields();
    }

    @Override
    public Component create(ComponentContext context) {
        if (Stream.of("connectionString", "host", "hostaddr")
                .anyMatch(field -> context.metadata().find(field) != null)) {
            return factory.create(context);
        }
        Map<String, String> values = new HashMap<>(context.metadata().asMap());
        values.put("connectionString", connectionString.get());
        return factory.create(new ComponentContext(
                context.name(),
                context.type(),
                context.version(),
                ComponentMetadata.of(fields(), values),
                context.app(),
                context.time(),
                context.json()));
    }
}
