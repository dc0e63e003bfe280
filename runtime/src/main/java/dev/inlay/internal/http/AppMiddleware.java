package dev.inlay.internal.http;

import java.util.List;

/** The middleware in {@code appHttpPipeline}. The runtime does not put it before the application; its host does, or must say that it does not. */
@FunctionalInterface
public interface AppMiddleware {

    /** Those of the components, in their order. */
    List<String> names();
}
