package dev.inlay.internal.call;

import java.util.Map;
import reactor.util.context.Context;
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

    /** Adds captured values to the Reactor context of a call, from which the threads of its method get them. */
    default Context restore(Map<String, String> values, Context call) {
        return call;
    }
}
