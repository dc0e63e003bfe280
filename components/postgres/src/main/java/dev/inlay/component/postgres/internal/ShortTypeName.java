package dev.inlay.component.postgres.internal;

import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentFactorySource;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Accepts Dapr's other names for the types of PostgreSQL, as {@code state.postgres} for {@code state.postgresql}. */
public final class ShortTypeName implements ComponentFactorySource {

    @Override
    public @Nullable ComponentFactory find(String type) {
        return switch (type.strip().toLowerCase(Locale.ROOT)) {
            case "state.postgres" -> new PostgresStateStoreFactory();
            case "configuration.postgres" -> new PostgresConfigurationStoreFactory();
            case "bindings.postgres" -> new PostgresBindingFactory();
            default -> null;
        };
    }

    @Override
    public @Nullable String requirement(String type) {
        return null;
    }
}
