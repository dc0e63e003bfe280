package dev.inlay.internal.block;

import dev.inlay.component.Fault;
import dev.inlay.internal.component.ConfigurationManifest;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import java.util.List;

/**
 * The manifests of one application, from which each building block reads its part.
 *
 * @param configuration the merged Configuration
 * @param resources all resources
 * @param secretStores the names of the secret store components
 * @param faults faults are added here
 */
public record BlockManifests(
        ConfigurationManifest configuration, List<Resource> resources, List<String> secretStores, List<Fault> faults) {

    /** The resources of one kind, in their order. */
    public List<Resource> resources(ResourceKind kind) {
        return resources.stream().filter(resource -> resource.kind() == kind).toList();
    }
}
