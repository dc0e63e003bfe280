package dev.inlay.internal.middleware;

import dev.inlay.component.ComponentStatus.State;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.message.MessageFilter;
import dev.inlay.middleware.HttpMiddleware;
import org.jspecify.annotations.Nullable;

/**
 * A handler of a pipeline, as configured.
 *
 * @param name the name of its component
 * @param type the required component type
 * @param version the required version; empty for the first
 */
record PipelineHandler(String name, String type, String version) {

    /**
     * The component; null if it is not loaded. If it is still starting, requests wait for it: a filter that
     * authenticates callers must not be skipped during that time.
     */
    @Nullable MessageFilter findIn(ComponentLookup components) {
        ComponentHandle<HttpMiddleware> handle = components.find(HttpMiddleware.class, name);
        if (handle == null || !handle.context().isOf(type, version)) {
            return null;
        }
        HttpMiddleware ready = handle.ifReady();
        if (ready != null) {
            return ready;
        }
        State state = handle.status().state();
        return state == State.FAILED || state == State.CLOSED ? null : new PendingMiddleware(handle);
    }

    @Override
    public String toString() {
        return name + " (" + type + (version.isEmpty() ? "" : "/" + version) + ")";
    }
}
