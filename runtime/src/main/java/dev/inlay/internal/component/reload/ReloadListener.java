package dev.inlay.internal.component.reload;

import java.util.List;

/** Is notified of changes that hot reload cannot apply. Called on any thread; must not block. */
public interface ReloadListener {

    /** Configurations have changed, which only a restart of the runtime can apply. Called once for each change. */
    void restartNeeded(List<ResourceChange> changes);

    /**
     * The new version of a component is invalid or not ready in time, and does not have {@code ignoreErrors}. The
     * previous version stays in use. Called once for each change.
     */
    void componentFailed(Throwable failure);
}
