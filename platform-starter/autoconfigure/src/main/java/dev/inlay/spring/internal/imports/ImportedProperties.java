package dev.inlay.spring.internal.imports;

import java.util.Map;
import org.springframework.core.env.MapPropertySource;

/** The properties of an import at one time. A change replaces the source, so that Spring's caches of its names cannot be stale. */
final class ImportedProperties extends MapPropertySource {

    ImportedProperties(StoreImport origin, Map<String, Object> properties) {
        super(origin.location(), Map.copyOf(properties));
    }

    /** With debug logging, that of the superclass shows the values. */
    @Override
    public String toString() {
        return "ImportedProperties {name='" + getName() + "'}";
    }
}
