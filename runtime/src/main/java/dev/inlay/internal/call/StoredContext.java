package dev.inlay.internal.call;

import java.util.Map;
import reactor.util.context.ContextView;

/** The values of a caller's context that the application wants stored with background work, such as its tenant. Thread-safe. */
public interface StoredContext {

    StoredContext NONE = subscriber -> Map.of();

    /**
     * Reads the values from this thread and from the Reactor context.
     *
     * @throws IllegalArgumentException if they are too large, or cannot be stored
     */
    Map<String, String> capture(ContextView subscriber);
}
