package dev.inlay.internal.boot;

import dev.inlay.component.ComponentManifest;
import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.block.BlockManifests;
import dev.inlay.internal.block.BlockSettings;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.component.ComponentResources;
import dev.inlay.internal.component.ConfigurationManifest;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.component.ValidatedComponents;
import dev.inlay.internal.middleware.Pipelines;
import dev.inlay.internal.pubsub.EventCipher;
import dev.inlay.internal.resiliency.ConfiguredPolicies;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The validated manifests of an application. A runtime is created from them, and a reload applies them to a running
 * one. Nothing is connected yet.
 *
 * @param manifests the manifests
 * @param components the components, including the name resolver
 * @param defaults the default components, whose names no manifest uses
 * @param nameResolver the component name of the name resolver; null for none
 * @param reloads whether hot reload is enabled
 */
record RuntimePlan(
        Manifests manifests,
        ValidatedComponents components,
        List<ComponentManifest> defaults,
        @Nullable String nameResolver,
        ResiliencyPolicies policies,
        AccessControl access,
        BlockSettings blocks,
        boolean reloads) {

    /** @param defaults the default components among {@code all} */
    private record ComponentManifests(List<ComponentManifest> all, List<ComponentManifest> defaults) {}

    /**
     * Reads and validates manifests.
     *
     * @throws InvalidManifestException with all faults
     */
    static RuntimePlan of(RuntimeBuilder builder, Manifests manifests) {
        List<Resource> resources = manifests.resources();
        ConfigurationManifest configuration = manifests.configuration();
        List<Fault> faults = new ArrayList<>();
        AccessControl access = AccessControl.of(configuration, builder.speaksHttp, faults);
        boolean reloads = configuration.enables("HotReload", true, faults);
        valid(faults, () -> Pipelines.of(configuration, ComponentLookup.none()));
        ComponentManifest nameResolver = nameResolver(configuration, builder);
        ComponentManifests componentManifests =
                valid(faults, () -> componentManifests(builder, resources, nameResolver));
        ValidatedComponents components = componentManifests == null
                ? null
                : valid(faults, () -> check(builder, configuration, componentManifests.all()));
        ResiliencyPolicies policies = valid(faults, () -> policies(builder, manifests));
        BlockSettings blocks = BlockSettings.read(
                builder.blocks(),
                new BlockManifests(configuration, resources, secretStores(componentManifests), faults));
        if (componentManifests == null || components == null || policies == null || !faults.isEmpty()) {
            throw new InvalidManifestException(faults);
        }
        return new RuntimePlan(
                manifests,
                components,
                componentManifests.defaults(),
                nameResolver == null ? null : nameResolver.name(),
                policies,
                access,
                blocks,
                reloads);
    }

    /** The names of the components that only some applications use. Jobs, actors and contracts need the state store in any case. */
    Stream<String> optionalComponents(boolean registersAtStart) {
        return Stream.concat(
                defaults.stream()
                        .filter(component -> component.type().startsWith("pubsub.")
                                || component.type().startsWith("lock."))
                        .map(ComponentManifest::name),
                Stream.ofNullable(registersAtStart ? null : nameResolver));
    }

    /** The result, or null if it is invalid; then its faults are reported together with all others. */
    private static <T> @Nullable T valid(List<Fault> faults, Supplier<T> part) {
        try {
            return part.get();
        } catch (InvalidManifestException e) {
            faults.addAll(e.faults());
            return null;
        }
    }

    private static @Nullable ComponentManifest nameResolver(
            ConfigurationManifest configuration, RuntimeBuilder builder) {
        ConfigurationManifest.NameResolution chosen = configuration.nameResolution();
        return chosen == null ? builder.nameResolver : chosen.asComponent();
    }

    private static ComponentManifests componentManifests(
            RuntimeBuilder builder, List<Resource> resources, @Nullable ComponentManifest nameResolver) {
        List<ComponentManifest> all = new ArrayList<>(ComponentResources.allOf(resources));
        all.addAll(builder.components);
        if (builder.cluster != null) {
            all.add(builder.cluster.store());
        }
        Set<String> names = new HashSet<>();
        all.forEach(component -> names.add(component.name()));
        List<ComponentManifest> defaults = builder.defaults.stream()
                .filter(component -> names.add(component.name()))
                .map(component -> builder.encryptsEvents ? EventCipher.enabledFor(component) : component)
                .toList();
        all.addAll(defaults);
        if (nameResolver != null) {
            all.add(nameResolver);
        }
        return new ComponentManifests(all, defaults);
    }

    private static List<String> secretStores(@Nullable ComponentManifests componentManifests) {
        return componentManifests == null
                ? List.of()
                : componentManifests.all().stream()
                        .filter(ComponentManifest::isSecretStore)
                        .map(ComponentManifest::name)
                        .toList();
    }

    static ValidatedComponents check(
            RuntimeBuilder builder, ConfigurationManifest configuration, List<ComponentManifest> components) {
        return ComponentRegistry.builder(builder.options.app(), builder.time, builder.codec)
                .categoryFields(BuildingBlocks.componentFields(builder.blocks()))
                .factories(builder.factories)
                .factoryDecorator(builder.factoryDecorator)
                .initContext(builder.network().componentContext())
                .applicationKeys(builder.keys)
                .manifests(components)
                .denied(configuration.deniedComponents())
                .environment(builder.environment)
                .listener(builder.initListener())
                .check();
    }

    /** New policies, whose circuit breakers are closed. */
    static ResiliencyPolicies policies(RuntimeBuilder builder, Manifests manifests) {
        List<Resource> resources = manifests.resources(ResourceKind.RESILIENCY);
        if (resources.isEmpty()) {
            // Without loading Resilience4j.
            return ResiliencyPolicies.none();
        }
        return ConfiguredPolicies.of(
                resources,
                Objects.requireNonNullElseGet(builder.circuitBreakers, CircuitBreakerRegistry::ofDefaults),
                Objects.requireNonNullElseGet(builder.retries, RetryRegistry::ofDefaults),
                Objects.requireNonNullElseGet(builder.timeLimiters, TimeLimiterRegistry::ofDefaults),
                builder.policyListener(),
                builder.time);
    }
}
