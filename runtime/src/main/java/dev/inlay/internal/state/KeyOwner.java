package dev.inlay.internal.state;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentContext;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What precedes the separator in the keys of a state store, by its metadata {@code keyPrefix}. */
public final class KeyOwner {
    private KeyOwner() {}

    /** Null for keys without a prefix. */
    public static @Nullable String of(ComponentContext context) {
        String strategy = context.metadata().find("keyPrefix");
        AppIdentity app = context.app();
        if (strategy == null) {
            return app.appId();
        }
        return switch (strategy.toLowerCase(Locale.ROOT)) {
            case "appid" -> app.appId();
            case "namespace" -> app.namespace().isEmpty() ? app.appId() : app.namespace() + "." + app.appId();
            case "name" -> context.name();
            case "none" -> null;
            default -> strategy;
        };
    }
}
