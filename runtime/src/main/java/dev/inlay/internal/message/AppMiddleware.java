package dev.inlay.internal.message;

import java.util.Map;

/** The middleware in {@code appHttpPipeline}. The runtime does not put it before the application; its host does, or must say that it does not. */
@FunctionalInterface
public interface AppMiddleware {

    /** The types of the components, in lower case and in their order. */
    Map<String, String> typesByName();
}
