package dev.inlay.internal.boot;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.MetadataItem;
import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.component.ComponentResources;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.configuration.ConfigurationBlock;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.secret.SecretClients;
import dev.inlay.internal.secret.SecretScopes;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.secret.SecretClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/**
 * One secret store or configuration store of a runtime that does not exist yet, with the secret stores that its manifest refers to.
 * Other components are neither validated nor started: their settings may depend on what is read here.
 */
public final class StandaloneStore {

    private static final String DEFAULT_SECRET_STORE = "kubernetes";

    private final RuntimeBuilder builder;
    private final ComponentRegistry registry;
    private final ResiliencyPolicies policies;
    private final SecretScopes scopes;
    private final List<String> names;

    /**
     * Reads the manifests, which blocks. Does not connect to the store.
     *
     * @throws InvalidManifestException with the faults of these components, and of the Configuration
     */
    public StandaloneStore(RuntimeBuilder builder, String name) {
        this.builder = builder;
        Manifests manifests = builder.initialManifests();
        List<Fault> faults = new ArrayList<>();
        this.scopes = SecretScopes.of(manifests.configuration(), faults);
        if (!faults.isEmpty()) {
            throw new InvalidManifestException(faults);
        }
        Map<String, List<ComponentManifest>> needed = new LinkedHashMap<>();
        collect(name, manifests, needed);
        this.registry = new ComponentRegistry(RuntimePlan.check(
                builder,
                manifests.configuration(),
                needed.values().stream().flatMap(List::stream).toList()));
        this.policies = policies(builder, manifests);
        this.names = Stream.concat(
                        manifests.resources(ResourceKind.COMPONENT).stream().map(ComponentResources::readLeniently),
                        builder.components.stream())
                .map(ComponentManifest::displayName)
                .toList();
    }

    private void collect(String name, Manifests manifests, Map<String, List<ComponentManifest>> needed) {
        if (needed.containsKey(name)) {
            return;
        }
        List<ComponentManifest> found = new ArrayList<>(ComponentResources.allOf(manifests.resources().stream()
                .filter(resource -> resource.name().equals(name))
                .toList()));
        builder.components.stream().filter(each -> each.name().equals(name)).forEach(found::add);
        if (found.isEmpty()) {
            builder.defaults.stream()
                    .filter(each -> each.name().equals(name))
                    .limit(1)
                    .forEach(found::add);
        }
        needed.put(name, found);
        for (ComponentManifest each : found) {
            if (each.metadata().stream().anyMatch(MetadataItem.SecretKeyRef.class::isInstance)) {
                collect(each.secretStore().isEmpty() ? DEFAULT_SECRET_STORE : each.secretStore(), manifests, needed);
            }
        }
    }

    private static ResiliencyPolicies policies(RuntimeBuilder builder, Manifests manifests) {
        try {
            return RuntimePlan.policies(builder, manifests);
        } catch (InvalidManifestException loggedByTheRuntime) {
            return ResiliencyPolicies.none();
        }
    }

    /** Whether there is a store of this kind with this name, within the scopes of its manifest. */
    public boolean has(Class<? extends Component> kind, String name) {
        return registry.find(kind, name) != null;
    }

    /** The names and types of all configured components, for messages. */
    public List<String> configuredComponents() {
        return names;
    }

    /** Connects. Must be followed by {@link #close}, even after a failure. */
    public Mono<Void> start() {
        return registry.start();
    }

    /** The client for a secret store, within the secret scopes of the Configuration. */
    public SecretClient secrets() {
        return SecretClients.of(registry, scopes, policies, Telemetry.none());
    }

    /** The client for a configuration store. */
    public ConfigurationClient configuration() {
        return ConfigurationBlock.client(registry, policies, builder.time);
    }

    /** Closes all components. */
    public Mono<Void> close() {
        return registry.close();
    }
}
