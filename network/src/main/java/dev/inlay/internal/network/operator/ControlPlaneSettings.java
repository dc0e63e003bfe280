package dev.inlay.internal.network.operator;

import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.reload.ManifestSource;
import dev.inlay.internal.network.GrpcNetwork;
import dev.inlay.internal.network.peer.PeerCredentials;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a connected instance gets from the control plane. */
public final class ControlPlaneSettings {

    private static final String NAME_RESOLVER = "nameresolution.kubernetes";

    private final ControlPlaneOptions options;
    private final PeerCredentials credentials;
    private final @Nullable ManifestSource source;
    private final @Nullable Manifests manifests;

    ControlPlaneSettings(
            ControlPlaneOptions options,
            PeerCredentials credentials,
            @Nullable ManifestSource source,
            @Nullable Manifests manifests) {
        this.options = options;
        this.credentials = credentials;
        this.source = source;
        this.manifests = manifests;
    }

    /** The manifests of the cluster; null outside a cluster. */
    public @Nullable Manifests manifests() {
        return manifests;
    }

    /**
     * Configures a runtime with its credentials and, in a cluster, with manifests, name resolution and secret store.
     */
    public RuntimeBuilder applyTo(RuntimeBuilder builder) {
        builder.network(GrpcNetwork.of(builder).withCredentials(credentials));
        if (source == null || manifests == null) {
            return builder;
        }
        builder.manifests(source, manifests)
                .defaultNameResolver(component(NAME_RESOLVER, NAME_RESOLVER, "the default name resolver"));
        return options.builtInSecretStore()
                ? builder.defaultComponent(
                        component("kubernetes", "secretstores.kubernetes", "the built-in secret store"))
                : builder;
    }

    private static ComponentManifest component(String name, String type, String origin) {
        return ComponentManifest.of(name, type, "v1", Map.of(), ResourceSource.of(origin));
    }
}
