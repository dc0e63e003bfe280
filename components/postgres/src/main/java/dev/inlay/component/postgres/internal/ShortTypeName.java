package dev.inlay.component.postgres.internal;

import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentFactorySource;
import dev.inlay.component.postgres.PostgresStateStoreFactory;
import org.jspecify.annotations.Nullable;

/** Accepts {@code state.postgres}, Dapr's other name for {@code state.postgresql}. */
public final class ShortTypeName implements ComponentFactorySource {

    @Override
    public @Nullable ComponentFactory find(String type) {
        return type.strip().equalsIgnoreCase("state.postgres") ? new PostgresStateStoreFactory() : null;
    }

    @Override
    public @Nullable String requirement(String type) {
        return null;
    }
}
