package dev.inlay.controlplane.operator;

import dev.inlay.controlplane.kubernetes.DaprResources;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A change of a resource from the point of view of one application.
 *
 * @param resource the current resource; its last state if it was deleted
 */
record VisibleChange(Type type, GenericKubernetesResource resource) {

    /** The type of a change. */
    enum Type {
        CREATED,
        UPDATED,
        DELETED
    }

    /**
     * Converts an update. It is a deletion if the application is no longer in scope, and a creation if it is newly in
     * scope.
     *
     * @return null if the application is not in scope, or the resource has not changed
     */
    static @Nullable VisibleChange update(
            GenericKubernetesResource before, GenericKubernetesResource after, String appId) {
        if (Objects.equals(
                before.getMetadata().getResourceVersion(), after.getMetadata().getResourceVersion())) {
            // Informers also report unchanged resources during a resync.
            return null;
        }
        boolean was = DaprResources.isInScope(before, appId);
        boolean is = DaprResources.isInScope(after, appId);
        if (was && is) {
            return new VisibleChange(Type.UPDATED, after);
        }
        if (was) {
            return new VisibleChange(Type.DELETED, before);
        }
        return is ? new VisibleChange(Type.CREATED, after) : null;
    }

    /** Converts a creation; null if the application is not in scope. */
    static @Nullable VisibleChange creation(GenericKubernetesResource created, String appId) {
        return DaprResources.isInScope(created, appId) ? new VisibleChange(Type.CREATED, created) : null;
    }

    /** Converts a deletion; null if the application was not in scope. */
    static @Nullable VisibleChange deletion(GenericKubernetesResource deleted, String appId) {
        return DaprResources.isInScope(deleted, appId) ? new VisibleChange(Type.DELETED, deleted) : null;
    }
}
