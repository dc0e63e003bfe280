package dev.inlay.internal.boot;

import dev.inlay.component.ComponentManifest;
import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.component.ComponentResources;
import dev.inlay.internal.component.InvalidComponent;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.component.SimilarNames;
import dev.inlay.internal.component.UsableManifests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The manifests for the start of a runtime. Invalid Resiliency policies and invalid components with
 * {@code ignoreErrors} are ignored; all other faults prevent the start.
 */
final class StartManifests {

    private static final Logger LOG = LoggerFactory.getLogger(StartManifests.class);

    private final RuntimeBuilder builder;
    private final List<InvalidComponent> ignored = new ArrayList<>();
    private final UsableManifests<RuntimePlan> usable;

    /**
     * Reads and validates manifests, and logs what is ignored.
     *
     * @throws InvalidManifestException with all faults, if the runtime cannot start without an invalid resource
     * @throws dev.inlay.component.ComponentInitException if the manifests are {@linkplain
     *     dev.inlay.internal.component.reload.ManifestSource#hasIndependentResources() independent} and only components are
     *     invalid
     */
    StartManifests(RuntimeBuilder builder, Manifests manifests) {
        this.builder = builder;
        this.usable = usable(manifests);
        ignored.addAll(InvalidComponent.among(usable.invalid()));
        ignored.forEach(InvalidComponent::log);
        logPolicies(usable.invalid(), usable.usable().resources(ResourceKind.RESILIENCY));
        logDefaults(usable.checked().defaults());
    }

    private UsableManifests<RuntimePlan> usable(Manifests manifests) {
        try {
            return UsableManifests.of(manifests, this::plan, this::replacementsOf);
        } catch (InvalidManifestException e) {
            throw builder.manifestSource().hasIndependentResources() ? firstOf(manifests, e) : e;
        }
    }

    UsableManifests<RuntimePlan> usable() {
        return usable;
    }

    /** The invalid components that are ignored. */
    List<InvalidComponent> ignored() {
        return ignored;
    }

    private static void logPolicies(Map<Resource, List<Fault>> invalid, List<Resource> inUse) {
        invalid.forEach((resource, faults) -> {
            if (resource.kind() == ResourceKind.RESILIENCY) {
                LOG.error("Could not read resiliency policy {}: {}", resource.name(), joined(faults));
            }
        });
        if (!inUse.isEmpty()) {
            LOG.info(
                    "Resiliency policies in use: {}",
                    inUse.stream().map(Resource::name).collect(Collectors.joining(", ")));
        }
    }

    private static @Nullable String similarName(ComponentManifest component, List<ComponentManifest> configured) {
        String block = component.type().substring(0, component.type().indexOf('.') + 1);
        return SimilarNames.find(
                component.name(),
                configured.stream()
                        .filter(other -> other.type().regionMatches(true, 0, block, 0, block.length()))
                        .map(ComponentManifest::name)
                        .toList());
    }

    /** Warns if a default component is used although another one of its building block has a similar name, which may be a typo. */
    private void logDefaults(List<ComponentManifest> defaults) {
        List<ComponentManifest> configured = new ArrayList<>(builder.components);
        usable.usable()
                .resources(ResourceKind.COMPONENT)
                .forEach(resource -> configured.add(ComponentResources.readLeniently(resource)));
        for (ComponentManifest component : defaults) {
            // Most applications configure none, and their start need not load the classes of the search.
            String similar = configured.isEmpty() ? null : similarName(component, configured);
            if (similar == null) {
                LOG.atLevel(builder.stepLevel)
                        .log("The default component {} is used ({})", component.displayName(), component.source());
            } else {
                LOG.warn(
                        "The default component {} is used ({}), because the component '{}' has another name",
                        component.displayName(),
                        component.source(),
                        similar);
            }
        }
    }

    /**
     * The version that the previous runtime of this process has used, so that a restart works despite a later mistake.
     */
    private @Nullable List<Resource> replacementsOf(Resource invalid) {
        Manifests before = builder.manifestSource().lastUsed();
        List<Resource> versions = before == null || invalid.ignoresErrors() ? List.of() : before.versionsOf(invalid);
        boolean isOptional = invalid.ignoresErrors() || invalid.kind() == ResourceKind.RESILIENCY;
        return versions.isEmpty() && !isOptional ? null : versions;
    }

    /** Invalid components from properties and code are removed permanently, because they never change. */
    private RuntimePlan plan(Manifests manifests) {
        try {
            return RuntimePlan.of(builder, manifests);
        } catch (InvalidManifestException e) {
            List<InvalidComponent> removed = new ArrayList<>();
            for (ComponentManifest component : List.copyOf(builder.components)) {
                List<Fault> own = faultsOf(component.source(), e);
                if (component.ignoreErrors() && !own.isEmpty()) {
                    builder.components.remove(component);
                    removed.add(InvalidComponent.of(component, own));
                }
            }
            if (removed.isEmpty()) {
                throw e;
            }
            ignored.addAll(removed);
            return plan(manifests);
        }
    }

    /** The failure of the first invalid component, if only components are invalid. */
    private static RuntimeException firstOf(Manifests manifests, InvalidManifestException e) {
        List<Fault> others = new ArrayList<>(e.faults());
        RuntimeException first = e;
        for (Resource resource : manifests.resources(ResourceKind.COMPONENT)) {
            List<Fault> own = faultsOf(resource.source(), e);
            others.removeAll(own);
            if (first == e && !own.isEmpty() && !resource.ignoresErrors()) {
                first = InvalidComponent.of(ComponentResources.readLeniently(resource), own)
                        .failure();
            }
        }
        return others.isEmpty() ? first : e;
    }

    private static List<Fault> faultsOf(ResourceSource source, InvalidManifestException e) {
        return e.faults().stream()
                .filter(fault -> fault.source().equals(source))
                .toList();
    }

    private static String joined(List<Fault> faults) {
        return faults.stream().map(Fault::toString).collect(Collectors.joining("; "));
    }
}
