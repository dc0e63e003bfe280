package dev.inlay.internal.component;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.InvalidManifestException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The manifests of one application at one moment. Immutable. */
public final class Manifests {

    private final List<Resource> configurations;
    private final List<Resource> resources;
    private volatile @Nullable ConfigurationManifest merged;

    /**
     * @param configurations the Configurations that were passed explicitly; later ones override earlier ones
     * @param resources all other resources, and Configurations in the same folders
     */
    public Manifests(List<Resource> configurations, List<Resource> resources) {
        this.configurations = List.copyOf(configurations);
        this.resources = List.copyOf(resources);
    }

    /** The Configurations that were passed explicitly. */
    public List<Resource> configurations() {
        return configurations;
    }

    /** All other resources, and Configurations in the same folders. */
    public List<Resource> resources() {
        return resources;
    }

    /** The resources of one kind, in their order. */
    public List<Resource> resources(ResourceKind kind) {
        return resources.stream().filter(resource -> resource.kind() == kind).toList();
    }

    /**
     * All Configurations, merged. Computed once.
     *
     * @throws InvalidManifestException with the faults of all of them
     */
    public ConfigurationManifest configuration() {
        ConfigurationManifest known = merged;
        if (known == null) {
            known = ConfigurationManifest.of(all());
            merged = known;
        }
        return known;
    }

    /**
     * Reads files and folders. Blocks, so it must not be called on an event loop.
     *
     * @param resourcesPaths folders (or files) with manifests
     * @param configPaths files with Configurations
     * @throws InvalidManifestException with the faults of all manifests
     */
    public static Manifests read(AppIdentity app, List<Path> resourcesPaths, List<Path> configPaths) {
        ResourceLoader loader = new ResourceLoader(app);
        List<Resource> resources = loader.load(resourcesPaths);
        return new Manifests(loader.load(configPaths), resources);
    }

    /** All resources, starting with the explicit Configurations. */
    public List<Resource> all() {
        List<Resource> all = new ArrayList<>(configurations);
        all.addAll(resources);
        return all;
    }

    /** The resources with the same kind and name as another one. */
    public List<Resource> versionsOf(Resource other) {
        return all().stream()
                .filter(resource ->
                        resource.kind() == other.kind() && resource.name().equals(other.name()))
                .toList();
    }

    /** The same Configurations with other resources. */
    public Manifests withResources(List<Resource> others) {
        return new Manifests(configurations, others);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Manifests manifests
                && configurations.equals(manifests.configurations)
                && resources.equals(manifests.resources);
    }

    @Override
    public int hashCode() {
        return Objects.hash(configurations, resources);
    }
}
