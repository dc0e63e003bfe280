package dev.inlay.component;

import dev.inlay.internal.support.ComponentTexts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The configuration of one component: from a manifest, from properties or from code.
 *
 * @param name the name that applications use
 * @param namespace its namespace; empty if there is none
 * @param type its type, as {@code state.redis}
 * @param version its version, as {@code v1}; empty if there is none
 * @param metadata its metadata, in order
 * @param secretStore {@code auth.secretStore}: the component that holds the secrets of the metadata; empty if there is
 *     none
 * @param scopes the app ids that may use it; empty for all
 * @param ignoreErrors whether the application runs without it if its initialization fails
 * @param initTimeout the limit for its initialization
 * @param source where it was defined
 */
public record ComponentManifest(
        String name,
        String namespace,
        String type,
        String version,
        List<MetadataItem> metadata,
        String secretStore,
        List<String> scopes,
        boolean ignoreErrors,
        Duration initTimeout,
        ResourceSource source) {

    /** Dapr's default for {@code initTimeout}. */
    public static final Duration DEFAULT_INIT_TIMEOUT = Duration.ofSeconds(5);

    /** Copies the lists. */
    public ComponentManifest {
        metadata = List.copyOf(metadata);
        scopes = List.copyOf(scopes);
    }

    /** A component that is not defined in a manifest, with Dapr's defaults for all other values. */
    public static ComponentManifest of(
            String name, String type, String version, Map<String, String> metadata, ResourceSource source) {
        List<MetadataItem> items = new ArrayList<>();
        metadata.forEach((field, value) -> items.add(new MetadataItem.Value(field, value)));
        return new ComponentManifest(
                name, "", type, version, items, "", List.of(), false, DEFAULT_INIT_TIMEOUT, source);
    }

    /** This manifest for only these applications. */
    public ComponentManifest withScopes(List<String> appIds) {
        return new ComponentManifest(
                name, namespace, type, version, metadata, secretStore, appIds, ignoreErrors, initTimeout, source);
    }

    /** This manifest with another value of {@link #ignoreErrors}. */
    public ComponentManifest withIgnoreErrors(boolean ignore) {
        return new ComponentManifest(
                name, namespace, type, version, metadata, secretStore, scopes, ignore, initTimeout, source);
    }

    /** This manifest with another limit for the initialization. */
    public ComponentManifest withInitTimeout(Duration timeout) {
        return new ComponentManifest(
                name, namespace, type, version, metadata, secretStore, scopes, ignoreErrors, timeout, source);
    }

    /** Adds a metadata item that refers to a secret in this store. */
    public ComponentManifest withSecret(String store, MetadataItem.SecretKeyRef reference) {
        return with(store, reference);
    }

    /** Adds a metadata item. */
    public ComponentManifest withValue(String field, String value) {
        return with(secretStore, new MetadataItem.Value(field, value));
    }

    private ComponentManifest with(String store, MetadataItem item) {
        List<MetadataItem> items = new ArrayList<>(metadata);
        items.add(item);
        return new ComponentManifest(
                name, namespace, type, version, items, store, scopes, ignoreErrors, initTimeout, source);
    }

    /** Whether two manifests are equal except for their source. */
    public boolean isEquivalentTo(ComponentManifest other) {
        ComponentManifest here = new ComponentManifest(
                other.name,
                other.namespace,
                other.type,
                other.version,
                other.metadata,
                other.secretStore,
                other.scopes,
                other.ignoreErrors,
                other.initTimeout,
                source);
        return equals(here);
    }

    /** Whether this is a secret store. */
    public boolean isSecretStore() {
        return ComponentTexts.category(type).equals(SecretSource.CATEGORY);
    }

    /** The name with type and version for messages: {@code statestore (state.redis/v1)}. */
    public String displayName() {
        return version.isEmpty() ? name + " (" + type + ")" : name + " (" + type + "/" + version + ")";
    }

    /** The path of a metadata field in the manifest or in the properties, for messages. */
    public String fieldPath(String field) {
        return source.document() == 0 ? "metadata." + field : "spec.metadata[" + field + "]";
    }
}
