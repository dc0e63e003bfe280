package dev.inlay.dashboard.internal.manifest;

import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.internal.component.Resource;
import java.util.List;

/**
 * The manifests that apply to an instance.
 *
 * @param problem why they, or some of them, cannot be read; empty if all can
 */
public record AppManifests(Instance instance, List<Resource> resources, String problem) {

    public AppManifests {
        resources = List.copyOf(resources);
    }
}
